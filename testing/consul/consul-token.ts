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
  await waitUntilServerKnowsToken(management, secret);
  return secret;
}

/** A follower checks permissions in its own state, which gets a token a moment after the leader has responded. */
export async function waitUntilServerKnowsToken(server: ConsulTarget, token: string): Promise<void> {
  await waitFor(`${server.httpAddress} to know a new token`, () =>
    callConsul({ ...server, token }, "GET", "/v1/acl/token/self?stale"),
  );
}
