import { z } from "zod";
import { recordKinds } from "#core/engine/archive/contract.ts";
import { booleanInput } from "#core/kernel/operations/boolean-input.ts";
import { datacenterInput, idInput } from "#core/kernel/operations/common-inputs.ts";
import { snapshotMoment } from "#core/kernel/operations/common-outputs.ts";
import { folderCharsMax, revealReasonCharsMax } from "./names.ts";

export * from "./names.ts";

// The contents of a snapshot. Keys consist of bytes: `keyId` is their base64url, `text` their UTF-8. Sizes are bytes,
// indexes are raft indexes. Values and the texts of records can contain secrets, unless they are `masked`.

/**
 * `keyId` also names the partition and the namespace if several in this snapshot have the key. A name of more than 4,096
 * bytes ends with `…[shortened: N bytes, checksum]` in both fields.
 */
export const keyNameSchema = z.object({ keyId: z.string(), text: z.string(), isUtf8: z.boolean() });

const kindCount = z.object({ kind: z.enum(recordKinds), count: z.number(), bytes: z.number() });

/** The totals of a snapshot. */
export const contentsSummary = z.object({
  id: z.string(),
  lastIndex: z.number(),
  stateBytes: z.number(),
  edition: z.enum(["community", "enterprise"]),
  consulVersions: z.array(z.string()),
  datacenters: z.array(z.string()),
  clusterId: z.string().nullable(),
  /** By Consul's record type, largest first. */
  types: z.array(z.object({ type: z.number(), name: z.string(), count: z.number(), bytes: z.number() })),
  /** Counts by kind. A Register record is a node, a service or a check. */
  kinds: z.array(kindCount),
  keys: z.number(),
  valueBytes: z.number(),
  /** The folders in which Vault stores its data, with an empty text for the root. null: unknown. */
  vaultPaths: z.array(z.string()).nullable(),
});
export type ContentsSummary = z.infer<typeof contentsSummary>;

/** A key without its value. `closed` is the name pattern that redacts its value, if any. */
export const keyEntry = keyNameSchema.extend({
  valueBytes: z.number(),
  flags: z.string(),
  lockIndex: z.number(),
  session: z.string(),
  createIndex: z.number(),
  modifyIndex: z.number(),
  closed: z.string().nullable(),
  /** Only for Consul Enterprise. Missing if both are `default` and no other partition or namespace has the key. */
  partition: z.string().optional(),
  namespace: z.string().optional(),
});
export type KeyEntry = z.infer<typeof keyEntry>;

const keyChild = z.object({
  /** The text after the prefix, for a folder with its "/". Empty for the key that equals the prefix. */
  name: z.string(),
  path: keyNameSchema,
  isFolder: z.boolean(),
  keys: z.number(),
  valueBytes: z.number(),
  /** Null for a folder. */
  entry: keyEntry.nullable(),
});
export type KeyChild = z.infer<typeof keyChild>;

const pageInput = {
  /** It contains the name of the last key. */
  cursor: z.string().max(6_000).optional(),
  limit: z.coerce.number().int().min(1).max(500).default(100),
};
/** Pages always set it. */
export const maskedInput = {
  masked: booleanInput
    .default(false)
    .describe("Also redact the secrets that Snapkeep recognizes inside values and texts."),
};
const snapshotId = idInput;
const keyId = z
  .string()
  .max(200_000)
  .regex(/^[A-Za-z0-9_-]*$/, "Invalid key ID");

export const summaryInput = z.object({ id: snapshotId });

export const childrenInput = z.object({
  id: snapshotId,
  /** The keyId of the folder's path with its "/"; empty for the root. */
  prefix: keyId.default(""),
  /** The same as plain text, `payments/`. It has priority over `prefix`. */
  path: z.string().max(2_000).optional(),
  ...pageInput,
});
export type ChildrenInput = z.input<typeof childrenInput>;
export const childrenPage = z.object({
  rows: z.array(keyChild),
  /** The totals of everything below the prefix. */
  totals: z.object({ keys: z.number(), valueBytes: z.number() }),
  nextCursor: z.string().nullable(),
});
export type ChildrenPage = z.infer<typeof childrenPage>;

/** For a key or a folder in all snapshots of a datacenter. */
export const historyInput = z.object({
  clusterId: idInput,
  datacenter: datacenterInput,
  /** As plain text: `payments/gateway/` means everything below it. If no key has this name, it is used as a prefix. */
  name: z.string().min(1, "Enter a key or a prefix").max(2_000),
});

export const historyStep = snapshotMoment.extend({
  /** The change from the previous snapshot. `first`: the oldest snapshot already has it. */
  change: z.enum(["first", "added", "changed", "removed"]),
  /** The previous snapshot. The change happened between the two. */
  before: snapshotMoment.nullable(),
  keys: z.number(),
  valueBytes: z.number(),
  /** Only for a single existing key. */
  modifyIndex: z.number().nullable(),
});
export type HistoryStep = z.infer<typeof historyStep>;
export const keyHistory = z.object({
  kind: z.enum(["key", "folder"]),
  keyId: z.string(),
  /** Newest first, at most 200. */
  steps: z.array(historyStep),
  /** How many earlier steps were left out. */
  olderSteps: z.number(),
  /** The latest snapshot with it, and whether that is the latest of all. null: no searched snapshot has it. */
  last: snapshotMoment.extend({ isNewest: z.boolean(), keys: z.number() }).nullable(),
  /**
   * Keys that were removed from a folder within the last 30 days and are still missing, if the folder still has others.
   */
  missing: z.object({ keys: z.number(), of: z.number(), last: snapshotMoment }).nullable(),
  /** False: some changes of the folder weren't compared for `missing`: they are too old, too many or unreadable. */
  isMissingWhole: z.boolean(),
  /** Only the latest 2,000 snapshots are searched. If there are more, the time of the newest one that wasn't. */
  unsearchedUntil: z.string().nullable(),
  /** The time of the latest snapshot that was searched. */
  searchedUntil: z.string().optional(),
  /** How many snapshots were searched, and how many more could not be read. */
  snapshots: z.number(),
  unread: z.number(),
  /** In how many snapshots of a very large folder a write that keeps the value's length wouldn't be found. */
  unchecked: z.number(),
});
export type KeyHistory = z.infer<typeof keyHistory>;

export const searchInput = z.object({
  id: snapshotId,
  /** A prefix like `checkout/`, or a pattern with `*` and `?` like `checkout/*_key`. */
  pattern: z.string().min(1).max(2_000),
  ...pageInput,
});
export type SearchInput = z.input<typeof searchInput>;
export const searchPage = z.object({
  rows: z.array(keyEntry),
  nextCursor: z.string().nullable(),
  /** `budget`: the search paused after its time limit. Continue with the cursor. */
  ended: z.enum(["end", "limit", "budget"]),
  scanned: z.number(),
});
export type SearchPage = z.infer<typeof searchPage>;

export const recordsInput = z.object({
  id: snapshotId,
  kind: z.enum(recordKinds),
  /** A text in the identity or fields. Case-insensitive. */
  text: z.string().trim().max(200).optional(),
  ...maskedInput,
  ...pageInput,
});
export type RecordsInput = z.input<typeof recordsInput>;

/** A redacted secret: its length, and a fingerprint that is the same for equal secrets. */
const redactedValueView = z.object({
  redacted: z.literal(true),
  bytes: z.number(),
  fingerprint: z.string(),
});
export type RedactedValueView = z.infer<typeof redactedValueView>;

const recordRow = z.object({
  kind: z.enum(recordKinds),
  identity: z.string(),
  typeName: z.string(),
  bytes: z.number(),
  /** Plain JSON: integers beyond 2^53 as decimal text, bytes as { base64 }, secrets as RedactedFieldValue. */
  fields: z.record(z.string(), z.json()),
  /** Whether it contains redacted values. */
  hasSecrets: z.boolean(),
});
export type RecordRow = z.infer<typeof recordRow>;
export const contentsRecordsPage = z.object({
  rows: z.array(recordRow),
  nextCursor: z.string().nullable(),
  ended: z.enum(["end", "limit", "budget"]),
});
export type ContentsRecordsPage = z.infer<typeof contentsRecordsPage>;

const keyInput = z.object({
  id: snapshotId,
  /** The ID from a list. Without partition and namespace, it is rejected if several have the key. */
  keyId: z
    .string()
    .max(200_000)
    .regex(/^[A-Za-z0-9_-]*(\.[A-Za-z0-9_-]+)?$/, "Invalid key ID")
    .optional(),
  /** The same as plain text, `payments/limits`. It has priority over `keyId`. */
  key: z.string().max(2_000).optional(),
});
export const valueInput = keyInput.extend(maskedInput);

/** Only in the answer to `masked`. It isn't the stored value, so it has no `base64`. */
const maskedValue = z.object({
  state: z.literal("masked"),
  /** The first `shownValueBytesMax` bytes, with `maskText` in UTF-8 in place of each line of a secret. */
  maskedBase64: z.string(),
  /** The position of each mask in those bytes, and the fingerprint of what it hides. */
  masks: z.array(z.object({ offset: z.number(), fingerprint: z.string() })),
  /** The number of secrets in the whole value. */
  secrets: z.number(),
  /** The fingerprint of the whole value. */
  fingerprint: z.string(),
  isCut: z.boolean(),
  form: z.enum(["json", "text", "binary"]),
});
export type MaskedValue = z.infer<typeof maskedValue>;

/** The value of a key, or only its length and fingerprint if it is redacted. */
export const keyValue = z.object({
  entry: keyEntry,
  value: z.discriminatedUnion("state", [
    z.object({
      state: z.literal("open"),
      /** The first `shownValueBytesMax` bytes. */
      base64: z.string(),
      isCut: z.boolean(),
      /** Consul distinguishes a missing value from an empty one. */
      isNil: z.boolean(),
      form: z.enum(["json", "text", "binary"]),
    }),
    z.object({ state: z.literal("closed"), rule: z.string(), bytes: z.number(), fingerprint: z.string() }),
    maskedValue,
  ]),
});
export type KeyValue = z.infer<typeof keyValue>;

export const fieldDifference = z.object({
  /** `Service.Port`, `Policies[0].ID`. */
  path: z.string(),
  /** Absent on a side: undefined. A secret is a RedactedFieldValue. */
  before: z.json().optional(),
  after: z.json().optional(),
  churn: z.boolean(),
});

/** Why a user reveals a redacted value, for the audit log. */
export const revealReason = z
  .string()
  .trim()
  .min(1, "Enter a reason, e.g. the incident number")
  .max(revealReasonCharsMax, `At most ${revealReasonCharsMax} characters`);

export const revealValueInput = keyInput.extend({ reason: revealReason });
export const revealedValue = z.object({
  base64: z.string(),
  isCut: z.boolean(),
  isNil: z.boolean(),
  form: z.enum(["json", "text", "binary"]),
});
export type RevealedValue = z.infer<typeof revealedValue>;

export const revealRecordInput = z.object({
  id: snapshotId,
  kind: z.enum(recordKinds),
  identity: z.string().max(20_000),
  reason: revealReason,
});
/** The complete record without redaction. */
export const revealedRecord = z.object({ fields: z.record(z.string(), z.json()) });
export type RevealedRecord = z.infer<typeof revealedRecord>;

export const exportFolderInput = z.object({
  id: snapshotId,
  /** The folder as plain text. `checkout` means `checkout/`, so it doesn't include `checkout-old/`. */
  path: z
    .string()
    .min(1, "Enter a folder")
    .overwrite((path) => (path.endsWith("/") ? path : `${path}/`))
    .max(folderCharsMax),
  reason: revealReason,
});
