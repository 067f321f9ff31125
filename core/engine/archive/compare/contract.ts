// The result of a comparison of two snapshots. Browser-safe: types and constants only.
import type { VerifyReport } from "../contract.ts";
import type { DecodedFieldValue, RecordKind } from "../records/visitor.ts";
import { derivedRecords } from "./derived.ts";

/**
 * The order of the differences: keys first, because they are reported while the archives are being read. Then the
 * records that users look for, and Consul's internal records last.
 */
export const differenceOrder = [
  "kv",
  "node",
  "service",
  "check",
  "session",
  "acl-token",
  "acl-policy",
  "acl-role",
  "acl-binding-rule",
  "acl-auth-method",
  "acl-legacy",
  "config-entry",
  "intention",
  "prepared-query",
  "autopilot",
  "feature-gate",
  "ca-root",
  "ca-config",
  "ca-provider-state",
  "federation-state",
  "peering",
  "peering-trust-bundle",
  "peering-secret",
  "resource",
  "service-virtual-ip",
  "free-virtual-ip",
  "namespace",
  "partition",
  "system-metadata",
  "unknown",
  "chunking-state",
  "coordinate",
  "tombstone",
  "index",
] as const satisfies readonly RecordKind[];

/**
 * How records of a kind change without user actions. `always`: every difference counts as churn. `often`: differences
 * are listed, but the records are short-lived, so a view can hide them together with churn.
 */
export function classifyKindChurn(kind: RecordKind): "always" | "often" | "none" {
  if (derivedRecords.some((record) => record.kind === kind && record.of === undefined)) {
    return "always";
  }
  return kind === "session" ? "often" : "none";
}

/** `touched`: written again with the same content, so that only indexes or other churn fields differ. */
export type DifferenceChange = "added" | "changed" | "removed" | "touched";

/** The position of a record in state.bin in bytes, to read it again later. */
type RecordRange = { readonly type: number; readonly offset: number; readonly bytes: number };

export type KvSide = RecordRange & {
  /** Bytes of the value; 0 also for nil. */
  readonly valueBytes: number;
  readonly flags: bigint;
  readonly lockIndex: number;
  readonly session: string;
  readonly modifyIndex: number;
};

export type KvPart = "value" | "flags" | "lockIndex" | "session";

/** `before` is the record of A, `after` that of B. */
export type KvDifference = {
  readonly kind: "kv";
  readonly key: Uint8Array;
  /** Only Consul Enterprise sets these. Otherwise they are empty. */
  readonly partition: string;
  readonly namespace: string;
  readonly change: DifferenceChange;
  readonly churn: boolean;
  /**
   * The parts of a changed key that differ; empty for all other changes. A value that is too large to decode counts as
   * different if its size differs or if the record was written again.
   */
  readonly parts: readonly KvPart[];
  readonly before: KvSide | null;
  readonly after: KvSide | null;
};

export type RecordSide = RecordRange & {
  /** Null where the record has none. */
  readonly modifyIndex: number | null;
};

/** The datacenter that replicates some of its records to a live one. See `replicated.ts`. */
export type ReplicatingDatacenter = {
  readonly datacenter: string;
  /** What it replicates besides config entries and intentions. */
  readonly acls: "none" | "policies" | "tokens";
};

/** A change that Consul made automatically, without any other change in the record. */
export type AutomaticChange = {
  /**
   * `migrated`: a newer version stores the same content in another form, so it was restored. `lost`: Consul drops it in
   * every restore. `replicated`: the record belongs to the primary datacenter, which sends it again.
   */
  readonly act: "migrated" | "lost" | "replicated";
  /** A sentence. It can contain names of fields, never their values. */
  readonly text: string;
};

export type ArchiveRecordDifference = {
  readonly kind: Exclude<RecordKind, "kv">;
  readonly typeName: string;
  readonly identity: string;
  readonly change: DifferenceChange;
  readonly churn: boolean;
  readonly before: RecordSide | null;
  readonly after: RecordSide | null;
  /** Only set if Consul itself made all differences of this record. */
  readonly byConsul?: AutomaticChange;
};

/** Never contains a value or a field. Users with the permission read the records again from their positions. */
export type Difference = KvDifference | ArchiveRecordDifference;

/** Numbers of records. `churn` only counts churn, and no other number does. */
export type DifferenceCounts = {
  readonly added: number;
  readonly changed: number;
  readonly removed: number;
  readonly churn: number;
  readonly identical: number;
  /** The added, changed or removed records that Consul migrated or lost, or that the primary datacenter replicates. */
  readonly migrated: number;
  readonly lost: number;
  readonly replicated: number;
};

export type KindCounts = DifferenceCounts & {
  readonly kind: RecordKind;
  /** The record's type byte and Consul's name for it; several kinds share Register. */
  readonly type: number;
  readonly typeName: string;
};

export type CompareSummary = {
  /** True if only churn differs. */
  readonly identical: boolean;
  readonly total: DifferenceCounts;
  /** The kinds that exist in A or B, in `differenceOrder`, then by type. */
  readonly kinds: readonly KindCounts[];
};

export type CompareResult = {
  /**
   * `not-verified`: an archive has findings. `keys-unsorted`: the keys of an archive aren't in order, and it could not
   * be read again or has too many keys. In both cases there is no summary, and all reported differences are void.
   */
  readonly outcome: "compared" | "not-verified" | "keys-unsorted";
  readonly reports: readonly [VerifyReport, VerifyReport];
  /** Null unless the outcome is `compared`. */
  readonly summary: CompareSummary | null;
};

/** A field that differs. A missing field is undefined. `path` starts at the record's fields. */
export type ArchiveFieldDifference = {
  readonly path: readonly (string | number)[];
  readonly before: DecodedFieldValue | undefined;
  readonly after: DecodedFieldValue | undefined;
  readonly churn: boolean;
};
