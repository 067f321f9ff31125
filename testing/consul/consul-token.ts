import { type ConsulTarget, callConsul } from "../consul-http.ts";
import { noteSecret } from "../evidence.ts";
import { waitFor } from "../wait-for.ts";

/**
 * Creates a token with its own policy. @param management a target with a management token. @returns the token's secret.
 */
export async function createToken(management: ConsulTarget, name: string, rules: string): Promise<string> {
  await callConsul(management, "PUT", "/v1/acl/policy", { Name: name, Rules: rules });
  const token = await callConsul<{ SecretID: string }>(management, "PUT", "/v1/acl/token", {
    Description: name,
    Policies: [{ Name: name }],
  });
  const secret = noteSecret(token.SecretID);
  // A follower checks permissions in its own state, which gets the token a moment after the leader has responded.
  await waitFor(`the server to know the token ${name}`, () =>
    callConsul({ ...management, token: secret }, "GET", "/v1/acl/token/self?stale"),
  );
  return secret;
}
