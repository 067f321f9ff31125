import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import type { RecordKind } from "./records/visitor.ts";

type KindLabels = { title: string; one: string; many: string };

/** Names of record types in sentences and tables. Others have Consul's name. */
const kindLabels: Partial<Record<RecordKind, KindLabels>> = {
  kv: { title: "Keys", one: "key", many: "keys" },
  node: { title: "Nodes", one: "node", many: "nodes" },
  service: { title: "Services", one: "service", many: "services" },
  check: { title: "Health checks", one: "check", many: "checks" },
  coordinate: { title: "Coordinates", one: "coordinate", many: "coordinates" },
  tombstone: { title: "Tombstones", one: "tombstone", many: "tombstones" },
  session: { title: "Sessions", one: "session", many: "sessions" },
  "acl-token": { title: "ACL tokens", one: "token", many: "tokens" },
  "acl-policy": { title: "ACL policies", one: "policy", many: "policies" },
  "acl-role": { title: "ACL roles", one: "role", many: "roles" },
  "acl-binding-rule": { title: "ACL binding rules", one: "binding rule", many: "binding rules" },
  "acl-auth-method": { title: "ACL auth methods", one: "auth method", many: "auth methods" },
  "config-entry": { title: "Config entries", one: "config entry", many: "config entries" },
  "prepared-query": { title: "Prepared queries", one: "prepared query", many: "prepared queries" },
  intention: { title: "Intentions", one: "intention", many: "intentions" },
  "service-virtual-ip": { title: "Virtual IPs", one: "virtual IP", many: "virtual IPs" },
  "free-virtual-ip": { title: "Free virtual IPs", one: "free virtual IP", many: "free virtual IPs" },
  index: { title: "Indexes", one: "index", many: "indexes" },
};

export function getRecordKindLabels(kind: RecordKind, typeName: string): KindLabels {
  return kindLabels[kind] ?? { title: typeName, one: "record", many: "records" };
}

/** The name of a row in a table of record types. */
export const formatKindTitle = ({ kind, typeName }: { kind: RecordKind; typeName: string }): string =>
  getRecordKindLabels(kind, typeName || kind).title;

/** A token's description as one line for a list. */
export const shortenTokenDescription = (description: string): string =>
  toShortPrintableLine(description, 120);

/**
 * `contractor (3f2a91c0)`: a token for users, who have to tell whose it is. Consul's CLI accepts the start of an
 * AccessorID. A token without a description has its whole AccessorID.
 */
export function formatAclTokenLabel(accessorId: string, description: string): string {
  const text = shortenTokenDescription(description);
  return text === "" ? accessorId : `${text} (${accessorId.slice(0, 8)})`;
}

const builtInPolicies = ["00000000-0000-0000-0000-000000000001", "00000000-0000-0000-0000-000000000002"];

/** Whether Consul creates this config entry or policy itself, and protects it from changes. */
export function isBuiltInRecord(kind: string, identity: string): boolean {
  if (kind === "config-entry") return identity.startsWith("bound-api-gateway/");
  return kind === "acl-policy" && builtInPolicies.includes(identity);
}
