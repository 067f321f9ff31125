import { once } from "node:events";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import type { Issued } from "./certificates.ts";

export type EntraServer = Awaited<ReturnType<typeof startEntraServer>>;

/** Issues tokens that Azurite accepts, as Entra and as the endpoint of a managed identity, to callers with this secret. */
export async function startEntraServer({ certPem, keyPem }: Issued, secret: string) {
  /** How each request for a token has proved its identity. */
  const proofs: string[] = [];
  const server = createServer({ cert: certPem, key: keyPem }, async (request, response) => {
    const url = new URL(request.url ?? "", origin);
    const send = (status: number, body: object) =>
      void response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(body));
    if (url.pathname.endsWith("/openid-configuration")) return send(200, discoveryOf(`${origin}/tenant`));
    const form = Object.fromEntries([...url.searchParams, ...new URLSearchParams(await text(request))]);
    const sent: Record<string, unknown> = { ...form, ...request.headers };
    const proof =
      ["client_secret", "client_assertion", "x-identity-header"].find((name) => name in sent) ?? "";
    proofs.push(proof);
    if (sent[proof] !== secret)
      return send(401, { error: "invalid_client", error_description: `Unknown secret ${sent[proof]}` });
    send(200, tokenFor(form.resource ?? form.scope?.replace("/.default", "")));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const origin: string = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { origin, proofs, stop: () => void server.close() };
}

const discoveryOf = (tenant: string) => ({
  issuer: `${tenant}/v2.0`,
  authorization_endpoint: `${tenant}/authorize`,
  token_endpoint: `${tenant}/token`,
  jwks_uri: `${tenant}/keys`,
});

function tokenFor(aud: string | undefined) {
  const now = Math.floor(Date.now() / 1_000);
  // Azurite only compares the issuer with this text.
  const claims = { aud, iss: "https://sts.windows.net/tenant/", iat: now, nbf: now - 60, exp: now + 3_600 };
  const parts = [{ alg: "none" }, claims].map((part) =>
    Buffer.from(JSON.stringify(part)).toString("base64url"),
  );
  return {
    access_token: `${parts.join(".")}.`,
    token_type: "Bearer",
    resource: aud,
    expires_in: 3_600,
    expires_on: claims.exp,
  };
}
