import { expect, it, onTestFinished } from "vitest";
import { recommendedPolicy } from "#core/platform/access/contract.ts";
import { startRuntime, systemCaller } from "#testing/runtime.ts";

// Nobody signs in, so Snapkeep never contacts these issuers.
const starts = [
  ["the first provider", "http://127.0.0.1:1/first", true],
  ["the same one with a slash", "http://127.0.0.1:1/first/", true],
  ["no provider", "", true],
  ["another provider", "http://127.0.0.1:1/second", false],
] as const;

it("trusting the provider to enforce two factors ends when the provider changes", async () => {
  let snapkeep = await startRuntime({ consulAddress: "" });
  onTestFinished(() => snapkeep.remove());
  const stated = { ...recommendedPolicy, providerEnforcesTwoFactor: true };
  await snapkeep.execute("people.setSignInPolicy", stated, systemCaller);
  for (const [name, issuer, providerEnforcesTwoFactor] of starts) {
    await snapkeep.stop();
    const env = {
      SNAPKEEP_BASE_URL: "http://localhost:8680",
      SNAPKEEP_OIDC_ISSUER: issuer,
      SNAPKEEP_OIDC_CLIENT_ID: "snapkeep",
      SNAPKEEP_OIDC_ROLES: "sre=restorer",
    };
    snapkeep = await startRuntime({ consulAddress: "", dataFolder: snapkeep.dataFolder, env });
    expect(await snapkeep.execute("people.signInPolicy", {}), name).toEqual({
      ...stated,
      providerEnforcesTwoFactor,
    });
  }
  expect(JSON.stringify(await snapkeep.auditRows())).toContain("new identity provider");
});
