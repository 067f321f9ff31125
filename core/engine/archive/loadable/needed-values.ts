import { getMapField, getTextField } from "../records/identity.ts";
import type { OtherRecord, RecordKind } from "../records/visitor.ts";
import { isStoredUuid } from "./uuid.ts";

/**
 * A value that an index of Consul's state store requires: a text or a UUID. `uuid-if-set` can be missing, but must not
 * be another text.
 */
type Need = { readonly path: readonly string[]; readonly is: "text" | "uuid" | "uuid-if-set" };

const needText = (...path: string[]): Need => ({ path, is: "text" });
const needUuid = (...path: string[]): Need => ({ path, is: "uuid" });
const needUuidIfSet = (...path: string[]): Need => ({ path, is: "uuid-if-set" });
const registration = [needText("Node"), needUuidIfSet("ID")];

/**
 * By kind, without fields that have their own rule. Some kinds are missing because Consul accepts them with all fields
 * empty (autopilot, CA configuration, virtual IPs), and so are kinds of config entries without a name.
 */
const needs: { readonly [Kind in RecordKind]?: readonly Need[] } = {
  node: registration,
  service: registration,
  check: [...registration, needText("Check", "CheckID")],
  session: [needText("ID"), needText("Node")],
  tombstone: [needText("Key")],
  "prepared-query": [needUuid("ID"), needUuidIfSet("Session")],
  intention: [needUuid("ID")],
  "ca-root": [needText("ID")],
  "ca-provider-state": [needText("ID")],
  index: [needText("Key")],
  "acl-token": [needText("SecretID"), needUuidIfSet("AccessorID")],
  "acl-policy": [needUuid("ID"), needText("Name")],
  "acl-role": [needUuid("ID"), needText("Name")],
  "acl-binding-rule": [needUuid("ID"), needText("AuthMethod")],
  "acl-auth-method": [needText("Name")],
  "acl-legacy": [needText("ID")],
  "federation-state": [needText("State", "Datacenter")],
  "system-metadata": [needText("Key")],
  peering: [needUuid("ID"), needText("Name")],
  "peering-trust-bundle": [needText("PeerName")],
  "peering-secret": [
    needUuid("PeerID"),
    needUuidIfSet("establishment", "SecretID"),
    needUuidIfSet("stream", "PendingSecretID"),
    needUuidIfSet("stream", "ActiveSecretID"),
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
const entryNeeds = [needText("Entry", "Name")];

/** Finds required values of a record that are missing or invalid. */
export function findRequiredFieldViolations(
  record: OtherRecord,
): { readonly rule: "no-value" | "no-uuid"; readonly field: string }[] {
  const violations: { rule: "no-value" | "no-uuid"; field: string }[] = [];
  for (const { path, is } of selectRequiredFields(record)) {
    const value = getNestedText(record, path);
    const field = path.join(".");
    if (value === "") {
      if (is !== "uuid-if-set") violations.push({ rule: "no-value", field });
    } else if (is !== "text" && !isStoredUuid(value)) {
      violations.push({ rule: "no-uuid", field });
    }
  }
  return violations;
}

function selectRequiredFields({ kind, fields }: OtherRecord): readonly Need[] {
  if (kind === "config-entry") {
    return namedEntries.has(getTextField(fields, "Kind")) ? entryNeeds : [];
  }
  return needs[kind] ?? [];
}

function getNestedText({ fields }: OtherRecord, path: readonly string[]): string {
  const owner = path
    .slice(0, -1)
    .reduce<ReturnType<typeof getMapField>>((of, name) => getMapField(of, name), fields);
  return getTextField(owner, path.at(-1) ?? "");
}
