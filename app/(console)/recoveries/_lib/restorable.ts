import type { consulsOwn, RestorableKind } from "#core/restore/partial/contract.ts";

export const kindWords = {
  "prepared-query": "Prepared query",
  "acl-policy": "Policy",
  "acl-role": "Role",
  "acl-token": "Token",
  "acl-auth-method": "Auth method",
  "acl-binding-rule": "Binding rule",
  "config-entry": "Config entry",
  intention: "Intention",
} as const satisfies Record<RestorableKind, string>;

// Held to the contract by its type; its code would bring zod into the browser.
const own: typeof consulsOwn = {
  configEntries: ["bound-api-gateway"],
  policies: ["00000000-0000-0000-0000-000000000001", "00000000-0000-0000-0000-000000000002"],
};

/** False for records that Consul creates itself. */
export function isRestorable(kind: string, identity: string): kind is RestorableKind {
  const isOwn =
    (kind === "config-entry" && own.configEntries.some((one) => identity.startsWith(`${one}/`))) ||
    (kind === "acl-policy" && own.policies.some((id) => id === identity));
  return Object.hasOwn(kindWords, kind) && !isOwn;
}
