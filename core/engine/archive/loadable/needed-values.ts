import { fieldsOf, textOf } from "../records/identity.ts";
import type { OtherRecord, RecordKind } from "../records/visitor.ts";
import { isStoredUuid } from "./uuid.ts";

/**
 * A value that an index of Consul's state store requires: a text or a UUID. `uuid-if-set` can be missing, but must not
 * be another text.
 */
type Need = { readonly path: readonly string[]; readonly is: "text" | "uuid" | "uuid-if-set" };

const text = (...path: string[]): Need => ({ path, is: "text" });
const uuid = (...path: string[]): Need => ({ path, is: "uuid" });
const uuidIfSet = (...path: string[]): Need => ({ path, is: "uuid-if-set" });
const registration = [text("Node"), uuidIfSet("ID")];

/**
 * By kind, without fields that have their own rule. Some kinds are missing because Consul accepts them with all fields
 * empty (autopilot, CA configuration, virtual IPs), and so are kinds of config entries without a name.
 */
const needs: { readonly [Kind in RecordKind]?: readonly Need[] } = {
  node: registration,
  service: registration,
  check: [...registration, text("Check", "CheckID")],
  session: [text("ID"), text("Node")],
  tombstone: [text("Key")],
  "prepared-query": [uuid("ID"), uuidIfSet("Session")],
  intention: [uuid("ID")],
  "ca-root": [text("ID")],
  "ca-provider-state": [text("ID")],
  index: [text("Key")],
  "acl-token": [text("SecretID"), uuidIfSet("AccessorID")],
  "acl-policy": [uuid("ID"), text("Name")],
  "acl-role": [uuid("ID"), text("Name")],
  "acl-binding-rule": [uuid("ID"), text("AuthMethod")],
  "acl-auth-method": [text("Name")],
  "acl-legacy": [text("ID")],
  "federation-state": [text("State", "Datacenter")],
  "system-metadata": [text("Key")],
  peering: [uuid("ID"), text("Name")],
  "peering-trust-bundle": [text("PeerName")],
  "peering-secret": [
    uuid("PeerID"),
    uuidIfSet("establishment", "SecretID"),
    uuidIfSet("stream", "PendingSecretID"),
    uuidIfSet("stream", "ActiveSecretID"),
  ],
};

/** Kinds of config entries that Consul finds by name. Newer kinds can have none. */
const namedEntries = new Set([
  "service-defaults",
  "proxy-defaults",
  "service-router",
  "service-splitter",
  "service-resolver",
  "ingress-gateway",
  "terminating-gateway",
  "service-intentions",
]);
const entryNeeds = [text("Entry", "Name")];

/** Finds required values of a record that are missing or invalid. */
export function findNeededValues(
  record: OtherRecord,
): { readonly rule: "no-value" | "no-uuid"; readonly field: string }[] {
  const found: { rule: "no-value" | "no-uuid"; field: string }[] = [];
  for (const { path, is } of needsOf(record)) {
    const value = valueAt(record, path);
    const field = path.join(".");
    if (value === "") {
      if (is !== "uuid-if-set") found.push({ rule: "no-value", field });
    } else if (is !== "text" && !isStoredUuid(value)) {
      found.push({ rule: "no-uuid", field });
    }
  }
  return found;
}

function needsOf({ kind, fields }: OtherRecord): readonly Need[] {
  if (kind === "config-entry") {
    return namedEntries.has(textOf(fields, "Kind")) ? entryNeeds : [];
  }
  return needs[kind] ?? [];
}

function valueAt({ fields }: OtherRecord, path: readonly string[]): string {
  const owner = path
    .slice(0, -1)
    .reduce<ReturnType<typeof fieldsOf>>((of, name) => fieldsOf(of, name), fields);
  return textOf(owner, path.at(-1) ?? "");
}
