// All that Consul writes into its records automatically, taken from its source code record type by record type. This is
// the only list: comparisons, drills and the check after a restore use it. Each entry is as narrow as its reason.
// Everything without an entry counts as a user's change. Browser-safe.
import type { DecodedFieldValue, RecordFields, RecordKind } from "../records/visitor.ts";

/** `of` must match the record's identity. If unset, the entry applies to every record of the kind. */
type Derived = { readonly kind: RecordKind; readonly of?: RegExp; readonly why: string };

/** `path` starts at the record's fields and leaves out list positions. */
export type DerivedField = Derived & { readonly path: string };

/** Fields that repeat information from other records or change all the time. They are never compared. */
export const derivedFields: readonly DerivedField[] = [
  { kind: "check", path: "Output", why: "A separate type of record before 1.0." },
  { kind: "check", path: "Check.Output", why: "Written by each run of the check." },
  { kind: "check", path: "Check.ServiceName", why: "Copied from the service when the check is loaded." },
  { kind: "check", path: "Check.ServiceTags", why: "Copied from the service when the check is loaded." },
  {
    kind: "service",
    path: "Service.TaggedAddresses.consul-virtual",
    why: "The service's virtual IP, which has its own record, added when the service registers.",
  },
  { kind: "acl-token", path: "Hash", why: "A hash of the token's other fields, for replication." },
  { kind: "acl-policy", path: "Hash", why: "A hash of the policy's other fields, for replication." },
  { kind: "acl-role", path: "Hash", why: "A hash of the role's other fields, for replication." },
  { kind: "intention", path: "Hash", why: "A hash of the intention's other fields, for replication." },
  {
    kind: "config-entry",
    path: "Entry.Hash",
    why: "A hash of the entry's fields known to this version, calculated at every load since 1.16.",
  },
  {
    kind: "config-entry",
    of: /(?:^|\] )proxy-defaults\//,
    path: "Entry.Protocol",
    why: "Copied from Config.protocol when the entry is loaded, since 1.16.",
  },
  {
    kind: "config-entry",
    of: /(?:^|\] )(?:api-gateway|http-route|tcp-route)\//,
    path: "Entry.Status",
    why: "The leader's status of the entry, with times.",
  },
  {
    kind: "service-virtual-ip",
    path: "Service",
    why: "The record's identity, in another format before 1.13.",
  },
  { kind: "federation-state", path: "State.UpdatedAt", why: "Updated every 15 minutes." },
  {
    kind: "feature-gate",
    path: "Status",
    why: "Calculated by the leader from the policy and the servers' versions.",
  },
  { kind: "resource", path: "version", why: "The number of writes." },
  {
    kind: "system-metadata",
    of: /^server-management-token$/,
    path: "Value",
    why: "An internal secret of the servers, created at every election.",
  },
];

/** Records whose differences all come from Consul itself. */
export const derivedRecords: readonly Derived[] = [
  { kind: "coordinate", why: "Measured continuously." },
  { kind: "tombstone", why: "Deleted keys are reported as keys." },
  { kind: "index", why: "The last write to a table." },
  {
    kind: "federation-state",
    why: "The mesh gateways of a datacenter. Only its leader writes this.",
  },
  { kind: "free-virtual-ip", of: /\/counter$/, why: "The next address for a service." },
  {
    kind: "config-entry",
    of: /(?:^|\] )bound-api-gateway\//,
    why: "The routes of a gateway. Only the leader writes this.",
  },
  {
    kind: "system-metadata",
    of: /^server-management-token$/,
    why: "Created at the first election of a leader with ACLs.",
  },
];

type Loaded = {
  readonly before: DecodedFieldValue | undefined;
  readonly after: DecodedFieldValue | undefined;
  /** The complete record as found. */
  readonly found: RecordFields;
};

export type LoadedField = DerivedField & {
  readonly act: "migrated" | "lost";
  readonly when: (loaded: Loaded) => boolean;
};

export const globalManagement = "00000000-0000-0000-0000-000000000001";
const builtinPolicy = /^00000000-0000-0000-0000-00000000000[12]$/;

const isNone = (value: DecodedFieldValue | undefined): boolean =>
  value === undefined || value === null || (Array.isArray(value) && value.length === 0);
const caName = /^(.+) CA (?:Root|Primary) Cert$/;

/** Fields that differ after a load, with the condition under which the load is the reason. `why` ends a sentence. */
export const loadedFields: readonly LoadedField[] = [
  {
    kind: "acl-token",
    path: "Type",
    act: "migrated",
    // Without the policy, the token would have lost its permissions.
    when: ({ before, after, found }) =>
      before === "management" && after === undefined && hasPolicy(found, globalManagement),
    why: "the management token type is now the policy global-management",
  },
  {
    kind: "acl-policy",
    of: builtinPolicy,
    path: "Rules",
    act: "migrated",
    when: () => true,
    why: "the rules of built-in policies depend on the Consul version",
  },
  {
    kind: "ca-root",
    path: "Name",
    act: "migrated",
    when: ({ before, after }) =>
      parseCaProvider(before) !== null && parseCaProvider(before) === parseCaProvider(after),
    why: "the root certificate has a different name since 1.10",
  },
  {
    kind: "ca-root",
    path: "RootCert",
    act: "migrated",
    when: ({ before, after }) => typeof before === "string" && `${before}\n` === after,
    why: "the root certificate now ends with a line break",
  },
  {
    kind: "system-metadata",
    of: /^intention-format$/,
    path: "Value",
    act: "migrated",
    when: ({ before, after }) => before === "legacy" && after === "config-entry",
    why: "intentions are config entries since 1.9",
  },
  {
    kind: "system-metadata",
    of: /^feature-gates-state$/,
    path: "Value",
    act: "migrated",
    when: ({ before, after }) =>
      extractGateSettings(before) !== null && extractGateSettings(before) === extractGateSettings(after),
    why: "the leader calculates the status of the feature gates from their settings and the servers' versions",
  },
  {
    kind: "service-virtual-ip",
    path: "ManualIPs",
    act: "lost",
    when: ({ before, after }) => !isNone(before) && isNone(after),
    why: "drops manual virtual IPs in every restore",
  },
];

export function hasPolicy({ Policies: links }: RecordFields, id: string): boolean {
  return (
    Array.isArray(links) &&
    links.some(
      (link: DecodedFieldValue) =>
        typeof link === "object" && link !== null && "ID" in link && link.ID === id,
    )
  );
}

function parseCaProvider(name: DecodedFieldValue | undefined): string | null {
  return typeof name === "string" ? (caName.exec(name)?.[1]?.toLowerCase() ?? null) : null;
}

/**
 * Consul 2.1 saves its feature gates as JSON. Only `Policy.Settings` comes from an operator.
 * @returns null if they can't be read.
 */
function extractGateSettings(value: DecodedFieldValue | undefined): string | null {
  try {
    const gates: unknown = JSON.parse(String(value));
    const policy = gates instanceof Object && "Policy" in gates ? gates.Policy : null;
    return policy instanceof Object && "Settings" in policy ? JSON.stringify(policy.Settings) : null;
  } catch {
    return null;
  }
}

/** Records that a load or the next leader adds. Records that it creates from other records are in `record-pairs.ts`. */
export const loadedRecords: readonly (Derived & {
  /** The load only counts as the reason if the earlier side lacks this record. */
  readonly without?: readonly [RecordKind, string];
})[] = [
  { kind: "acl-policy", of: builtinPolicy, why: "it is a built-in policy of this version" },
  {
    kind: "system-metadata",
    of: /^(?:intention-format|virtual-ips|virtual-ips-term-gateway)$/,
    why: "the servers store their migration status there",
  },
  {
    kind: "system-metadata",
    of: /^feature-gates-(?:version|state)$/,
    why: "the leader creates the feature gates whenever they are missing",
  },
  { kind: "feature-gate", why: "the leader creates the feature gates whenever they are missing" },
  {
    kind: "service-virtual-ip",
    without: ["system-metadata", "virtual-ips"],
    why: "services have virtual IPs since 1.11",
  },
];
