import { type RecordKind, recordKinds } from "#core/engine/archive/contract.ts";
import { UsageError } from "../exit.ts";

/** Short names for users, in singular. A trailing s is removed before the lookup. */
const shortNames: { readonly [name: string]: RecordKind } = {
  key: "kv",
  token: "acl-token",
  policy: "acl-policy",
  policie: "acl-policy",
  role: "acl-role",
  "binding-rule": "acl-binding-rule",
  "auth-method": "acl-auth-method",
  query: "prepared-query",
  querie: "prepared-query",
  config: "config-entry",
  "config-entrie": "config-entry",
  "acl-policie": "acl-policy",
  "prepared-querie": "prepared-query",
  indexe: "index",
};

/**
 * Parses the name of a kind: `acl-token`, `tokens`, `services`, `policies`.
 *
 * @throws UsageError with a list of all kinds
 */
export function parseRecordTypeFlag(flag: string, name: string): RecordKind {
  const lower = name.toLowerCase();
  const singular = lower.replace(/s$/, "");
  const match = recordKinds.find((kind) => kind === lower || kind === singular);
  const kind = match ?? (Object.hasOwn(shortNames, singular) ? shortNames[singular] : undefined);
  if (kind !== undefined) return kind;
  throw new UsageError(`Invalid record type '${name}' for --${flag}. Use ${recordKinds.join(", ")}.`);
}
