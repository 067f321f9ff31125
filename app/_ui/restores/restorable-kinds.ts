import { isBuiltInRecord } from "#core/engine/archive/names.ts";
import type { RestorableKind } from "#core/restore/partial/contract.ts";

export const restorableKindLabels = {
  "prepared-query": "Prepared query",
  "acl-policy": "Policy",
  "acl-role": "Role",
  "acl-token": "Token",
  "acl-auth-method": "Auth method",
  "acl-binding-rule": "Binding rule",
  "config-entry": "Config entry",
  intention: "Intention",
} as const satisfies Record<RestorableKind, string>;

/** False for records that Consul creates itself. */
export function isRestorableRecord(kind: string, identity: string): kind is RestorableKind {
  return Object.hasOwn(restorableKindLabels, kind) && !isBuiltInRecord(kind, identity);
}
