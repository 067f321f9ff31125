import type { RestorableKind } from "../contract.ts";
import { aclAuthMethod } from "./acl-auth-method.ts";
import { aclBindingRule } from "./acl-binding-rule.ts";
import { aclPolicy, aclRole } from "./acl-policy-and-role.ts";
import { aclToken } from "./acl-token.ts";
import { configEntry } from "./config-entry.ts";
import { entryItem } from "./entry-item.ts";
import { intention } from "./intention.ts";
import type { KindEndpoint } from "./kind.ts";
import { preparedQuery } from "./prepared-query.ts";

/** In the order of applying, because ACL records need those of the kinds before them. */
const endpoints: readonly KindEndpoint[] = [
  aclPolicy,
  aclRole,
  aclAuthMethod,
  aclBindingRule,
  aclToken,
  configEntry,
  preparedQuery,
  intention,
];

const kindsFirst = ["proxy-defaults", "service-defaults", "service-resolver"];

export function getKindEndpoint(kind: RestorableKind, isEntryItem = false): KindEndpoint {
  if (isEntryItem) return entryItem;
  const endpoint = endpoints.find((candidate) => candidate.kind === kind);
  if (endpoint === undefined) throw new Error(`No endpoint for ${kind}.`);
  return endpoint;
}

/** Policies before roles, and defaults and resolvers before the entries that require them. */
export function getWriteOrder(kind: RestorableKind, identity: string): number {
  const first = kindsFirst.findIndex((name) => identity.startsWith(`${name}/`));
  return (
    endpoints.findIndex((candidate) => candidate.kind === kind) * 10 + (first < 0 ? kindsFirst.length : first)
  );
}

export { adaptToConsulVersion } from "./adapt-to-version.ts";
export { findDifferingFields } from "./differences.ts";
export { type ConsulResponse, getLiveRecordVersion, hasVersion, type LiveRecord } from "./kind.ts";
