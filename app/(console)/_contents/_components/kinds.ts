import type { RecordKind } from "#core/engine/archive/contract.ts";

/** The titles of the tables. Keys have their own browser. */
export const recordTableTitles: Record<Exclude<RecordKind, "kv">, string> = {
  node: "Nodes",
  service: "Services",
  check: "Checks",
  session: "Sessions",
  "config-entry": "Config entries",
  intention: "Intentions",
  "prepared-query": "Prepared queries",
  "acl-token": "ACL tokens",
  "acl-policy": "ACL policies",
  "acl-role": "ACL roles",
  "acl-auth-method": "ACL auth methods",
  "acl-binding-rule": "ACL binding rules",
  "acl-legacy": "Legacy ACL tokens",
  peering: "Peerings",
  "peering-trust-bundle": "Trust bundles",
  "peering-secret": "Peering secrets",
  "ca-root": "CA roots",
  "ca-provider-state": "CA provider state",
  "ca-config": "CA configuration",
  coordinate: "Coordinates",
  "service-virtual-ip": "Virtual IPs",
  "free-virtual-ip": "Free virtual IPs",
  namespace: "Namespaces",
  partition: "Partitions",
  resource: "Resources",
  "feature-gate": "Feature gates",
  autopilot: "Autopilot",
  "federation-state": "Federation states",
  "system-metadata": "System metadata",
  tombstone: "Tombstones",
  index: "Indexes",
  "chunking-state": "Chunking state",
  unknown: "Unknown records",
};
export type TableKind = keyof typeof recordTableTitles;

export const tableKinds = Object.keys(recordTableTitles).filter(isTableKind);

export function isTableKind(kind: string | null): kind is TableKind {
  return kind !== null && Object.hasOwn(recordTableTitles, kind);
}

/** The tables for each of Consul's record types, with the names of `snapshot inspect`. */
const kindsByType: Record<string, readonly TableKind[]> = {
  Register: ["node", "service", "check"],
  Session: ["session"],
  ACL: ["acl-legacy"],
  Tombstone: ["tombstone"],
  CoordinateBatchUpdate: ["coordinate"],
  PreparedQuery: ["prepared-query"],
  Autopilot: ["autopilot"],
  Intention: ["intention"],
  ConnectCA: ["ca-root"],
  ConnectCAProviderState: ["ca-provider-state"],
  ConnectCAConfig: ["ca-config"],
  Index: ["index"],
  ACLToken: ["acl-token"],
  ACLPolicy: ["acl-policy"],
  ConfigEntry: ["config-entry"],
  ACLRole: ["acl-role"],
  ACLBindingRule: ["acl-binding-rule"],
  ACLAuthMethod: ["acl-auth-method"],
  ChunkingState: ["chunking-state"],
  FederationState: ["federation-state"],
  SystemMetadata: ["system-metadata"],
  ServiceVirtualIP: ["service-virtual-ip"],
  FreeVirtualIP: ["free-virtual-ip"],
  Peering: ["peering"],
  PeeringTrustBundle: ["peering-trust-bundle"],
  PeeringSecret: ["peering-secret"],
  Resource: ["resource"],
  "Unknown(45)": ["feature-gate"],
  "Unknown(65)": ["namespace"],
  "Unknown(69)": ["partition"],
};

export function listKindsForType(typeName: string): readonly TableKind[] {
  return kindsByType[typeName] ?? (typeName.startsWith("Unknown(") ? ["unknown"] : []);
}
