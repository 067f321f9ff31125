import { z } from "zod";
import type { SnapshotSource, SnapshotState } from "#core/backup/snapshots/names.ts";
import { recordKinds } from "#core/engine/archive/contract.ts";
import {
  fieldDifference,
  keyNameSchema,
  keyValue,
  maskedInput,
  revealReason,
} from "#core/inspect/contents/contract.ts";
import { booleanInput } from "#core/kernel/operations/boolean-input.ts";
import { scopeFields } from "#core/kernel/operations/common-outputs.ts";
import { createTypedStringSchema } from "#core/kernel/operations/typed-string.ts";
import { differenceChanges } from "./names.ts";

export * from "./names.ts";

// Compares two snapshots, or one with the live cluster. `before` is always A and `after` always B. Only the page puts
// the earlier one on side A.

const snapshotId = z.string().min(1).max(60);
const idInput = { id: z.string().min(1).max(60) };

const comparisonSideInput = z.union([
  z.object({ snapshotId }),
  /** The current state of the cluster: a temporary snapshot is taken for this comparison. */
  z.object({ clusterId: z.string().min(1).max(60), datacenter: z.string().min(1).max(200) }),
]);

/** Asking twice for the same two snapshots gives the same comparison. A live side is always fresh. */
export const startComparisonInput = z.object({ a: comparisonSideInput, b: comparisonSideInput });
export type StartComparisonInput = z.input<typeof startComparisonInput>;
export const comparisonRef = z.object(idInput);

const comparisonSide = z.object({
  /** Null for the live cluster. */
  snapshotId: z.string().nullable(),
  ...scopeFields,
  takenAt: z.string().nullable(),
  raftIndex: z.number().nullable(),
  archiveBytes: z.number().nullable(),
  state: createTypedStringSchema<SnapshotState>(),
  byName: z.string(),
  note: z.string(),
  source: createTypedStringSchema<SnapshotSource | "live">(),
});
export type ComparisonSide = z.infer<typeof comparisonSide>;

const counts = {
  added: z.number(),
  changed: z.number(),
  removed: z.number(),
  churn: z.number(),
  identical: z.number(),
  /** The added, changed or removed records that a newer Consul migrated, and those that are lost in every restore. */
  migrated: z.number(),
  lost: z.number(),
  /** … and those that belong to the primary datacenter, which sends them again. Only known if a side is live. */
  replicated: z.number(),
};
const kindDifference = z.object({ kind: z.enum(recordKinds), typeName: z.string(), ...counts });
export type KindDifference = z.infer<typeof kindDifference>;

export const comparison = z.object({
  id: z.string(),
  state: z.enum(["running", "ready", "failed"]),
  /** The current step and its progress from 0 to 1, if known. */
  phase: z.enum(["taking", "comparing", "done"]),
  progress: z.number().nullable(),
  failureText: z.string().nullable(),
  a: comparisonSide,
  b: comparisonSide,
  startedAt: z.string(),
  /** Null until ready. */
  summary: z
    .object({
      identical: z.boolean(),
      total: z.object(counts),
      kinds: z.array(kindDifference),
    })
    .nullable(),
});
export type Comparison = z.infer<typeof comparison>;

export const differencesInput = z.object({
  ...idInput,
  kind: z.enum(recordKinds).default("kv"),
  /** A list with commas of added, changed, removed. */
  changes: z.string().max(60).optional(),
  /** For keys, a prefix or a pattern. For other records, a text in the identity. */
  pattern: z.string().max(2_000).optional(),
  /** Include changes that Consul makes automatically, and records that were written again with the same content. */
  churn: booleanInput.default(false),
  cursor: z.string().max(4096).optional(),
  limit: z.coerce.number().int().min(1).max(500).default(100),
});

const side = z.object({ bytes: z.number(), modifyIndex: z.number().nullable() });
export const differenceRow = z.object({
  /** For links: the same for the same comparison. */
  key: z.string(),
  kind: z.enum(recordKinds),
  typeName: z.string(),
  /** The key's text, or the record's identity. */
  label: z.string(),
  /** Only for keys. */
  name: keyNameSchema.nullable(),
  change: z.enum(differenceChanges),
  churn: z.boolean(),
  /** The differing parts of a key: value, flags, lockIndex, session. */
  parts: z.array(z.string()),
  /** The pattern of names that redacts the value. */
  closed: z.string().nullable(),
  /** `bytes` is the size of a key's value, or of another record. */
  before: side.nullable(),
  after: side.nullable(),
  /** If Consul makes this change automatically: whether the record is restored, and a sentence. */
  byConsul: z.object({ act: z.enum(["migrated", "lost", "replicated"]), text: z.string() }).nullable(),
});
export type DifferenceRow = z.infer<typeof differenceRow>;
export const differencesPage = z.object({
  rows: z.array(differenceRow),
  nextCursor: z.string().nullable(),
  ended: z.enum(["end", "limit", "budget"]),
});
export type DifferencesPage = z.infer<typeof differencesPage>;

const keyInput = z.object({ ...idInput, keyId: z.string().max(200_000) });
export const valueDifferenceInput = keyInput.extend(maskedInput);
export const valueDifference = z.object({
  before: keyValue.nullable(),
  after: keyValue.nullable(),
});
export type ValueDifference = z.infer<typeof valueDifference>;

export const recordDifferenceInput = z.object({
  ...idInput,
  kind: z.enum(recordKinds),
  identity: z.string().max(20_000),
  /** Its identity on side B, if it came back with a new ID. */
  identityNow: z.string().max(20_000).optional(),
  ...maskedInput,
});
export type ComparedField = z.infer<typeof fieldDifference>;
export const comparedRecord = z.object({ fields: z.array(fieldDifference) });
export type ComparedRecord = z.infer<typeof comparedRecord>;

export const revealDifferenceInput = keyInput.extend({
  reason: revealReason,
});

const differenceSearch = z.object({
  pattern: z.string().max(2_000),
  keyMatch: z.enum(["folder", "start", "inside"]),
});
export type DifferenceSearch = z.infer<typeof differenceSearch>;

/** A single-use URL for a JSON stream with the redactions of the page: `{"url": …}`. */
export const exportDifferencesInput = comparisonRef.extend({
  /** Only the keys in this folder, which has its final slash. */
  folder: z.string().max(2_000).endsWith("/").optional(),
  /** Only the keys and records that this search of the outline finds. */
  search: differenceSearch.optional(),
});
export const comparisonExportTicket = z.object({ url: z.string(), expiresAt: z.string() });
