// Writes and deletes records of all types as teams do, under the names of record-state.ts.
import { generateKeyPairSync } from "node:crypto";
import { askConsul, type ConsulTarget, callConsul } from "../consul-http.ts";
import { type Fields, listOf, readList, taggedLists, tagOf } from "./record-state.ts";

/** `isModern`: intentions are config entries, and services can have limits. */
export type Datacenter = { target: ConsulTarget; isModern: boolean };
/** Each record has three versions. null deletes it. */
export type Version = 0 | 1 | 2 | null;
type Writer = (dc: Datacenter, version: Version) => Promise<unknown>;

const publicKey = generateKeyPairSync("ec", { namedCurve: "P-256" }).publicKey.export({
  type: "spki",
  format: "pem",
});
const uuid = (first: number, last: number): string => `${first}0000000-0000-4000-8000-00000000000${last}`;

const key =
  (name: string): Writer =>
  ({ target }, version) =>
    version === null
      ? callConsul(target, "DELETE", `/v1/kv/${name}`)
      : callConsul(target, "PUT", `/v1/kv/${name}?flags=${version === 2 ? 7 : 0}`, `value ${version % 2}`);

async function findTagged(target: ConsulTarget, tag: string): Promise<Fields | undefined> {
  const [, path = ""] = Object.entries(taggedLists).find(([type]) => tag.startsWith(type)) ?? [];
  return (await readList(target, path)).find((one) => tagOf(one) === tag);
}

async function linkTo(target: ConsulTarget, tag: string): Promise<Fields[]> {
  const found = await findTagged(target, tag);
  return found === undefined ? [] : [{ ID: found.ID }];
}

/** @param bodyOf returns null if the record can't exist now. */
function tagged(
  tag: string,
  path: string,
  bodyOf: (version: number, target: ConsulTarget) => Promise<Fields | null> | Fields,
): [string, Writer] {
  const write: Writer = async ({ target }, version) => {
    const found = await findTagged(target, tag);
    const own = found && `/v1/${path}/${found.ID ?? found.AccessorID ?? found.Name}`;
    if (version === null) return own && callConsul(target, "DELETE", own);
    const body = await bodyOf(version, target);
    return (
      body &&
      callConsul(target, own === undefined && path === "query" ? "POST" : "PUT", own ?? `/v1/${path}`, body)
    );
  };
  return [tag, write];
}

const nameIn = (tag: string, version: number): string => (version === 2 ? `${tag}-renamed` : tag);

const token = (tag: string, n: number, more: Fields = {}) =>
  tagged(tag, "acl/token", async (version, target) => ({
    AccessorID: uuid(1, n),
    SecretID: uuid(2, n),
    Description: tag,
    Policies: await linkTo(target, `policy-${(n + version) % 3}`),
    Roles: await linkTo(target, `role-${version}`),
    ...more,
  }));

/** The intentions to `db` are from the old API. */
function intention(SourceName: string, DestinationName: string): [string, Writer] {
  const path = "/v1/connect/intentions";
  const write: Writer = async ({ target, isModern }, version) => {
    const body = {
      SourceName,
      DestinationName,
      Action: version === 1 ? "deny" : "allow",
      Description: `version ${version}`,
    };
    const found = (await readList(target, path)).find(
      (one) => one.SourceName === SourceName && one.DestinationName === DestinationName,
    );
    const isOld = !isModern || DestinationName === "db";
    const own = isOld
      ? found && `${path}/${found.ID}`
      : `${path}/exact?source=${SourceName}&destination=${DestinationName}`;
    if (version === null) return found && own && callConsul(target, "DELETE", own);
    const Meta = isOld && version > 0 ? { team: SourceName } : {};
    return callConsul(target, own === undefined ? "POST" : "PUT", own ?? path, { ...body, Meta });
  };
  return [`service-intentions/${DestinationName}|${SourceName}`, write];
}

/** @param bodyOf returns null to delete the entry. */
function entry(
  name: string,
  bodyOf: (version: Version, live: Fields, dc: Datacenter) => Fields | null,
): [string, Writer] {
  const [Kind, Name] = name.split(/[/|]/);
  const write: Writer = async (dc, version) => {
    const path = `/v1/config/${Kind}/${Name}`;
    const { status, text } = await askConsul(dc.target, "GET", path);
    const body = bodyOf(version, status === 200 ? JSON.parse(text) : {}, dc);
    return body === null
      ? callConsul(dc.target, "DELETE", path)
      : callConsul(dc.target, "PUT", "/v1/config", { Kind, Name, ...body });
  };
  return [name, write];
}

function withService(services: unknown, Name: string, settings: Fields | null): Fields[] {
  const others = listOf(services).filter((one) => one.Name !== Name);
  return settings === null ? others : [...others, { Name, ...settings }];
}

const terminated = (name: string) =>
  entry(`terminating-gateway/out|${name}`, (version, live) => {
    const Services = withService(
      live.Services,
      name,
      version === null ? null : { CAFile: `/ca-${version}.pem` },
    );
    return Services.length === 0 ? null : { Services };
  });

const exposed = (name: string, Port: number) =>
  entry(`ingress-gateway/in|${name}`, (version, live) => {
    const own = listOf(live.Listeners).find((one) => one.Port === Port);
    const Services = withService(
      own?.Services,
      name,
      version === null ? null : { Hosts: [`${name}${version}.example`] },
    );
    const Listeners = listOf(live.Listeners).filter((one) => one !== own);
    if (Services.length > 0) Listeners.push({ Port, Protocol: "http", Services });
    return Listeners.length === 0 ? null : { Listeners };
  });

const services = ["web", "billing", "jobs"];
const weights = [
  [33.33, 33.33, 33.34],
  [50, 25, 25],
  [0.1, 0, 99.9],
];
const limits = [{ MaxConnections: 0, MaxPendingRequests: 5 }, { MaxPendingRequests: 5 }, {}];

/** Each record comes after those that it needs. */
export const recordWriters: ReadonlyMap<string, Writer> = new Map([
  ...["app/a", "app/b", "app/c", "app/d", "app/e", "team/a", "team/b"].map(
    (name) => [name, key(name)] as const,
  ),
  ...["policy-0", "policy-1", "policy-2"].map((tag) =>
    tagged(tag, "acl/policy", (version) => ({
      Name: nameIn(tag, version),
      Rules: `key "${version % 2}" { policy = "read" }`,
    })),
  ),
  ...["role-0", "role-1"].map((tag) =>
    tagged(tag, "acl/role", async (version, target) => ({
      Name: nameIn(tag, version),
      Policies: await linkTo(target, `policy-${version}`),
    })),
  ),
  ...[0, 1, 2].map((n) => token(`token-${n}`, n)),
  token("token-management", 3, { Policies: [{ Name: "global-management" }] }),
  token("token-issued", 4, { Description: "Vault token-issued 1798512000123456789" }),
  tagged("method-0", "acl/auth-method", (version) => ({
    Name: "method-0",
    Type: "jwt",
    MaxTokenTTL: `${version + 1}h`,
    Config: { JWTValidationPubKeys: [publicKey], JWTSupportedAlgs: ["ES256"] },
  })),
  ...["rule-0", "rule-1"].map((tag) =>
    tagged(tag, "acl/binding-rule", async (version, target) =>
      (await findTagged(target, "method-0")) === undefined
        ? null
        : {
            AuthMethod: "method-0",
            BindType: "service",
            BindName: nameIn(tag, version),
            Description: `version ${version}`,
          },
    ),
  ),
  ...["query-0", "query-1"].map((tag) =>
    tagged(tag, "query", (version) => ({
      Name: tag,
      Service: { Service: "web", Failover: { NearestN: version } },
    })),
  ),
  // The splitter and the ingress gateway need this protocol, so the entry is never deleted.
  entry("proxy-defaults/global", (version) => ({
    Config: { protocol: "http", retry: { wait: 1, ...(version === 1 ? {} : { max: version ?? 9 }) } },
  })),
  entry("service-defaults/shop", (version, _, { isModern }) => {
    if (version === null) return null;
    const Defaults = { Limits: limits[version], PassiveHealthCheck: { MaxFailures: 3 } };
    return isModern ? { UpstreamConfig: { Defaults } } : { ExternalSNI: `shop${version}` };
  }),
  entry("service-splitter/front", (version) =>
    version === null
      ? null
      : { Splits: services.map((Service, at) => ({ Service, Weight: weights[version]?.[at] })) },
  ),
  ...services.map(terminated),
  ...services.map((name, at) => exposed(name, 8080 + (at % 2))),
  ...services.flatMap((name) => [intention(name, "db"), intention(name, "api")]),
]);
