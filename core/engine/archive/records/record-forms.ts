import { decodeVirtualIpOffset } from "../service-address.ts";
import { getListField, getMapField, getTextField, toIdentity } from "./identity.ts";
import { isRecordFields } from "./msgpack-reader.ts";
import { newFields } from "./new-fields.ts";
import type { ProtoMessage } from "./protobuf.ts";
import * as messages from "./protobuf-messages.ts";
import * as shapes from "./record-shapes.ts";
import type { Shape } from "./shape.ts";
import type { RecordFields, RecordKind } from "./visitor.ts";

/** How to decode and name the records of one type. */
export type RecordForm = {
  /** "config-entry": two values packed into text. The first is the kind. */
  readonly content: { readonly shape: Shape } | { readonly proto: ProtoMessage } | "config-entry";
  /** The format has no public definition. Records that don't match are decoded like those of an unknown type. */
  readonly isGuess?: true;
  readonly describe: (fields: RecordFields) => { readonly kind: RecordKind; readonly identity: string };
};

/** A node, a service or a check. */
export const registerType = 0;
export const kvsType = 2;

function defineNamedForm(kind: RecordKind, shape: Shape, ...names: readonly string[]): RecordForm {
  return { content: { shape }, describe: identifyBy(kind, names) };
}

/** A snapshot has only one record of this type. */
function defineSingletonForm(kind: RecordKind, shape: Shape): RecordForm {
  return { content: { shape }, describe: () => ({ kind, identity: kind }) };
}

function defineProtoForm(kind: RecordKind, message: ProtoMessage, ...names: readonly string[]): RecordForm {
  return { content: { proto: message }, describe: identifyBy(kind, names) };
}

function identifyBy(kind: RecordKind, names: readonly string[]): RecordForm["describe"] {
  return (fields) => ({
    kind,
    identity: toIdentity(
      names.map((name) => getTextField(fields, name)),
      fields,
    ),
  });
}

export const recordForms: ReadonlyMap<number, RecordForm> = new Map<number, RecordForm>([
  [registerType, { content: { shape: shapes.registerShape }, describe: identifyRegistration }],
  [3, defineNamedForm("session", shapes.sessionShape, "ID")],
  [4, { content: { shape: shapes.legacyAclShape }, describe: identifyLegacyAcl }],
  [5, defineNamedForm("tombstone", shapes.tombstoneShape, "Key")],
  [6, { content: { shape: shapes.coordinatesShape }, describe: identifyCoordinates }],
  [7, defineNamedForm("prepared-query", shapes.preparedQueryShape, "ID")],
  [9, defineSingletonForm("autopilot", shapes.autopilotShape)],
  [12, defineNamedForm("intention", shapes.intentionShape, "ID")],
  [13, defineNamedForm("ca-root", shapes.caRootShape, "ID")],
  [14, defineNamedForm("ca-provider-state", shapes.caProviderStateShape, "ID")],
  [15, defineSingletonForm("ca-config", shapes.caConfigShape)],
  [16, defineNamedForm("index", shapes.indexShape, "Key")],
  [17, defineNamedForm("acl-token", shapes.tokenShape, "AccessorID")],
  [19, defineNamedForm("acl-policy", shapes.aclObjectShape, "ID")],
  [22, { content: "config-entry", describe: identifyConfigEntry }],
  [23, defineNamedForm("acl-role", shapes.aclObjectShape, "ID")],
  [25, defineNamedForm("acl-binding-rule", shapes.aclObjectShape, "ID")],
  [27, defineNamedForm("acl-auth-method", shapes.authMethodShape, "Name")],
  [29, defineSingletonForm("chunking-state", shapes.chunkingStateShape)],
  [30, { content: { shape: shapes.federationStateShape }, describe: identifyFederationState }],
  [31, defineNamedForm("system-metadata", shapes.systemMetadataShape, "Key")],
  [32, { content: { shape: shapes.serviceVirtualIpShape }, describe: identifyVirtualIp }],
  [33, { content: { shape: shapes.freeVirtualIpShape }, describe: identifyFreeIp }],
  [35, defineProtoForm("peering", messages.peeringMessage, "Name", "ID")],
  [38, { content: { proto: messages.peeringTrustBundleMessage }, describe: identifyTrustBundle }],
  [40, defineProtoForm("peering-secret", messages.peeringSecretMessage, "PeerID")],
  [42, { content: { proto: messages.resourceMessage }, describe: identifyResource }],
  [45, { ...defineSingletonForm("feature-gate", shapes.featureGateShape), isGuess: true }],
  [65, { ...defineProtoForm("namespace", messages.namespaceMessage, "Name"), isGuess: true }],
  [69, { ...defineProtoForm("partition", messages.partitionMessage, "Name"), isGuess: true }],
]);

function identifyRegistration(fields: RecordFields): ReturnType<RecordForm["describe"]> {
  const service = getMapField(fields, "Service");
  const check = getMapField(fields, "Check");
  const node = getTextField(fields, "Node");
  if (service !== null) {
    return { kind: "service", identity: toIdentity([node, getTextField(service, "ID")], service, fields) };
  }
  if (check !== null) {
    return { kind: "check", identity: toIdentity([node, getTextField(check, "CheckID")], check, fields) };
  }
  return { kind: "node", identity: toIdentity([node], fields) };
}

/** The ID of such a token is the secret itself, and names can repeat. The create index is unique. */
function identifyLegacyAcl(fields: RecordFields): ReturnType<RecordForm["describe"]> {
  const index = String(fields.CreateIndex ?? 0);
  return { kind: "acl-legacy", identity: toIdentity([getTextField(fields, "Name"), `index ${index}`]) };
}

function identifyCoordinates(fields: RecordFields): ReturnType<RecordForm["describe"]> {
  const updates = getListField(fields, "Updates").map((update) => {
    const coordinate = isRecordFields(update) ? update : null;
    const segment = getTextField(coordinate, "Segment");
    return toIdentity(
      segment === "" ? [getTextField(coordinate, "Node")] : [getTextField(coordinate, "Node"), segment],
      coordinate,
    );
  });
  return { kind: "coordinate", identity: updates.join(", ") };
}

function identifyConfigEntry(fields: RecordFields): ReturnType<RecordForm["describe"]> {
  const entry = getMapField(fields, "Entry");
  const kind = getTextField(fields, "Kind");
  // There is only one mesh entry, and it has no name.
  const name = getTextField(entry, "Name") || (kind === "mesh" ? "mesh" : "");
  return { kind: "config-entry", identity: toIdentity([kind, name], entry) };
}

/** The outer request also has the datacenter, but usually leaves it empty. */
function identifyFederationState(fields: RecordFields): ReturnType<RecordForm["describe"]> {
  const name = getTextField(getMapField(fields, "State"), "Datacenter") || getTextField(fields, "Datacenter");
  return { kind: "federation-state", identity: toIdentity([name]) };
}

function identifyTrustBundle(fields: RecordFields): ReturnType<RecordForm["describe"]> {
  const qualifiers = newFields({ Partition: getTextField(fields, "Partition") });
  return {
    kind: "peering-trust-bundle",
    identity: toIdentity([getTextField(fields, "PeerName")], qualifiers),
  };
}

function identifyVirtualIp(fields: RecordFields): ReturnType<RecordForm["describe"]> {
  const service = getMapField(fields, "Service");
  const name = getMapField(service, "ServiceName");
  const peer = getTextField(service, "Peer");
  const parts = [name === null ? getTextField(service, "Name") : getTextField(name, "Name")];
  const qualifiers = newFields({ PeerName: peer });
  return { kind: "service-virtual-ip", identity: toIdentity(parts, name, service, qualifiers) };
}

/** Indexes store this identity, so it stays the address in the default range 240.0.0.0/4. */
function identifyFreeIp(fields: RecordFields): ReturnType<RecordForm["describe"]> {
  const suffix = fields.IsCounter === true ? ["counter"] : [];
  const offset = fields.IP instanceof Uint8Array ? decodeVirtualIpOffset(fields.IP) : null;
  const address = offset?.map((byte, at) => (at === 0 ? 240 + byte : byte)).join(".");
  return { kind: "free-virtual-ip", identity: [address ?? getTextField(fields, "IP"), ...suffix].join("/") };
}

function identifyResource(fields: RecordFields): ReturnType<RecordForm["describe"]> {
  const id = getMapField(fields, "id");
  const type = getMapField(id, "type");
  const tenancy = getMapField(id, "tenancy");
  const qualifiers = newFields({
    Partition: getTextField(tenancy, "partition"),
    Namespace: getTextField(tenancy, "namespace"),
    PeerName: getTextField(tenancy, "peer_name"),
  });
  const typeName = ["group", "group_version", "kind"].map((name) => getTextField(type, name)).join(".");
  return { kind: "resource", identity: toIdentity([typeName, getTextField(id, "name")], qualifiers) };
}
