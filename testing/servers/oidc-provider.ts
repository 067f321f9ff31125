import { generateKeyPairSync, randomBytes } from "node:crypto";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { Provider } from "oidc-provider";
import { reservePorts } from "../free-ports.ts";

/** A user of the identity provider. Tests change the claims. */
export type OidcUser = {
  sub: string;
  email: string;
  /** If unset, the provider doesn't send it. */
  email_verified?: boolean;
  preferred_username: string;
  groups: string[];
  /** How the user authenticates at the next sign-in. */
  login?: { amr?: string[]; acr?: string };
  /** The claims that the ID token has, too. All others only come from the userinfo endpoint. */
  inIdToken?: string[];
};

export const oidcClient = { id: "snapkeep", secret: "the-secret-of-the-test-client" };

/** The users of `startOidcProvider` by sign-in name. */
export const oidcUsers = (): Record<string, OidcUser> => ({
  grace: user("grace", ["sre-leads"]),
  linus: user("linus", ["sre", "coffee"]),
  mallory: user("mallory", ["interns"]),
});

function user(name: string, groups: string[]): OidcUser {
  const email = `${name}@acme.example`;
  return { sub: `sub-of-${name}`, email, email_verified: true, preferred_username: name, groups };
}

export type OidcProvider = Awaited<ReturnType<typeof startOidcProvider>>;

/**
 * A real OpenID provider on loopback. Users only enter a name, but everything else is real: PKCE is required, tokens
 * are signed, and codes work once.
 */
export async function startOidcProvider(redirectUris: string[]) {
  const reserved = await reservePorts(1);
  const port = reserved.ports[0] ?? 0;
  const issuer = `http://127.0.0.1:${port}`;
  const users = oidcUsers();
  const seen: URL[] = [];
  /** `userInfo`: the status with which that endpoint fails, or `reset` for a closed connection. */
  const faults: { userInfo?: number | "reset" } = {};
  const provider = createProvider(issuer, redirectUris, users);
  const callback = provider.callback();
  const handle = async (req: IncomingMessage, res: ServerResponse) => {
    const url = new URL(req.url ?? "/", issuer);
    seen.push(url);
    if (url.pathname.startsWith("/interaction/")) await interact(provider, users, req, res);
    else if (url.pathname !== "/me" || faults.userInfo === undefined) await callback(req, res);
    else if (faults.userInfo === "reset") res.destroy();
    else res.writeHead(faults.userInfo).end();
  };
  let server: Server | null = null;

  const start = async () => {
    if (server !== null) return;
    const next = createServer((req, res) => {
      // Browsers request it automatically and report a 404 as an error.
      if (req.url === "/favicon.ico") return void res.writeHead(204).end();
      handle(req, res).catch((error: unknown) => res.writeHead(500).end(String(error)));
    });
    await new Promise<void>((resolve, reject) => {
      next.once("error", reject);
      next.listen(port, "127.0.0.1", resolve);
    });
    server = next;
  };
  const stop = async () => {
    const running = server;
    server = null;
    if (running === null) return;
    running.closeAllConnections();
    await new Promise((resolve) => running.close(resolve));
  };
  await start();
  return {
    issuer,
    people: users,
    /** All received requests. */
    seen,
    faults,
    /** Simulates an outage. */
    stop,
    /** Ends the outage, with the same users and keys. */
    start,
    async remove() {
      await stop();
      reserved.release();
    },
  };
}

function createProvider(issuer: string, redirectUris: string[], users: Record<string, OidcUser>): Provider {
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2_048 });
  const provider: Provider = new Provider(issuer, {
    clients: [
      {
        client_id: oidcClient.id,
        client_secret: oidcClient.secret,
        redirect_uris: redirectUris,
        response_types: ["code"],
        grant_types: ["authorization_code"],
        token_endpoint_auth_method: "client_secret_post",
      },
    ],
    jwks: { keys: [{ ...privateKey.export({ format: "jwk" }), kid: "test", use: "sig", alg: "RS256" }] },
    cookies: { keys: [randomBytes(24).toString("hex")] },
    claims: {
      openid: ["sub", "amr"],
      email: ["email", "email_verified"],
      profile: ["preferred_username", "groups"],
    },
    conformIdTokenClaims: false,
    acrValues: ["silver", "gold"],
    pkce: { required: () => true },
    features: { devInteractions: { enabled: false } },
    interactions: { url: (_ctx, interaction) => `/interaction/${interaction.uid}` },
    findAccount: (_ctx, sub) => {
      const found = Object.values(users).find((one) => one.sub === sub);
      if (found === undefined) return undefined;
      const signed = Object.entries(found).filter(([name]) => found.inIdToken?.includes(name));
      const claims = (use: string) =>
        use === "id_token" ? { sub, ...Object.fromEntries(signed) } : { ...found };
      return { accountId: sub, claims };
    },
    // No consent page, as in a company with consent for all users.
    loadExistingGrant: async (ctx) => {
      const { client, session } = ctx.oidc;
      if (client === undefined || session?.accountId === undefined) return undefined;
      const grant = new provider.Grant({ clientId: client.clientId, accountId: session.accountId });
      grant.addOIDCScope("openid email profile");
      await grant.save();
      return grant;
    },
  });
  return provider;
}

const form = (action: string) => `<!doctype html><html lang="en"><title>Acme sign-in</title>
<form method="post" action="${action}"><label>Login <input name="login" autofocus></label>
<button>Continue</button></form></html>`;

async function interact(
  provider: Provider,
  users: Record<string, OidcUser>,
  req: IncomingMessage,
  res: ServerResponse,
): Promise<void> {
  if (req.method !== "POST") {
    res.writeHead(200, { "content-type": "text/html; charset=utf-8" }).end(form(req.url ?? "/"));
    return;
  }
  const chunks: Buffer[] = [];
  for await (const chunk of req) chunks.push(chunk as Buffer);
  const login = new URLSearchParams(Buffer.concat(chunks).toString("utf8")).get("login") ?? "";
  const accountId = users[login]?.sub;
  const result =
    accountId === undefined ? { error: "access_denied" } : { login: { accountId, ...users[login]?.login } };
  await provider.interactionFinished(req, res, result, { mergeWithLastSubmission: false });
}
