import { generateKeyPairSync, sign } from "node:crypto";
import { askConsul, type ConsulTarget, callConsul } from "../consul-http.ts";
import { noteSecret } from "../evidence.ts";

export type AppToken = { AccessorID: string; SecretID: string };
const links = (names: readonly string[]) => names.map((Name) => ({ Name }));
const encoded = (value: object) => Buffer.from(JSON.stringify(value)).toString("base64url");

/** Creates ACL records, and acts as the applications that use them. */
export function aclWords(target: ConsulTarget) {
  const put = <T = { ID: string }>(what: string, body: object) =>
    callConsul<T>(target, "PUT", `/v1/acl/${what}`, body);
  const keys = generateKeyPairSync("ec", { namedCurve: "P-256" });
  return {
    put,
    remove: (what: string) => callConsul(target, "DELETE", `/v1/acl/${what}`),

    /** A policy to read the key with its name. @returns its ID. */
    async policy(Name: string, Rules = `key "${Name}" { policy = "read" }`): Promise<string> {
      await callConsul(target, "PUT", `/v1/kv/${Name}`, "1");
      return (await put("policy", { Name, Rules })).ID;
    },
    role: async (Name: string, ...policies: string[]) =>
      (await put("role", { Name, Policies: links(policies) })).ID,
    async token(policies: string[], roles: string[] = [], more: object = {}): Promise<AppToken> {
      const token = await put<AppToken>("token", { Policies: links(policies), Roles: links(roles), ...more });
      noteSecret(token.SecretID);
      return token;
    },

    /** An auth method whose logins get this role. @returns the ID of its binding rule. */
    async authMethod(Name: string, role: string): Promise<string> {
      const pem = keys.publicKey.export({ type: "spki", format: "pem" });
      const Config = {
        JWTValidationPubKeys: [pem],
        JWTSupportedAlgs: ["ES256"],
        BoundIssuer: `issuer-of-${Name}`,
      };
      await put("auth-method", { Name, Type: "jwt", MaxTokenTTL: "1h", Config });
      return (await put("binding-rule", { AuthMethod: Name, BindType: "role", BindName: role })).ID;
    },
    /** null: Consul refuses the login. */
    async logIn(AuthMethod: string): Promise<AppToken | null> {
      const now = Math.floor(Date.now() / 1_000);
      const claims = { iss: `issuer-of-${AuthMethod}`, sub: "app", nbf: now - 60, exp: now + 3_600 };
      const signed = `${encoded({ alg: "ES256", typ: "JWT" })}.${encoded(claims)}`;
      const signature = sign("sha256", Buffer.from(signed), {
        key: keys.privateKey,
        dsaEncoding: "ieee-p1363",
      });
      const body = { AuthMethod, BearerToken: `${signed}.${signature.toString("base64url")}` };
      const { status, text } = await askConsul(
        { httpAddress: target.httpAddress },
        "POST",
        "/v1/acl/login",
        body,
      );
      return status === 200 ? (JSON.parse(text) as AppToken) : null;
    },

    /** The status of reading a key, for each application with its own token. */
    async reads(key: string, ...tokens: (AppToken | null)[]): Promise<number[]> {
      const statuses: number[] = [];
      for (const token of tokens) {
        const app = { httpAddress: target.httpAddress, token: token?.SecretID ?? "" };
        statuses.push((await askConsul(app, "GET", `/v1/kv/${key}`)).status);
      }
      return statuses;
    },
  };
}
