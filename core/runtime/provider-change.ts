import { readSetting, writeSetting } from "#core/engine/db/index.ts";
import { createSystemRequest } from "#core/platform/audit/index.ts";
import type { Base } from "./base.ts";
import type { ExecuteByName } from "./operations.ts";

const issuerKey = "sign-in.issuer";

/**
 * The statement that the provider enforces two factors says nothing about another provider, so a new issuer withdraws
 * it. The server checks this, because a command's shell may lack the provider's settings.
 */
export async function resetTwoFactorTrustOnNewIssuer(
  { access, db, env, log }: Pick<Base, "access" | "db" | "env" | "log">,
  execute: ExecuteByName,
): Promise<void> {
  const issuer = env.SNAPKEEP_OIDC_ISSUER?.replace(/\/$/, "");
  if (issuer === undefined) return;
  const previous = await readSetting(db.prisma, issuerKey);
  if (issuer === previous) return;
  const policy = await access.policy.read();
  if (previous !== null && policy.providerEnforcesTwoFactor) {
    const withdrawn = { ...policy, providerEnforcesTwoFactor: false };
    await execute(
      "people.setSignInPolicy",
      { kind: "system", name: "new identity provider" },
      withdrawn,
      createSystemRequest(),
    );
    log.warn(
      { previous, issuer },
      "the identity provider has changed. If it enforces two factors, run: snapkeep user policy --provider-enforces yes",
    );
  }
  await writeSetting(db.prisma, issuerKey, issuer);
}
