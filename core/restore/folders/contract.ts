import { z } from "zod";
import { noteCharsMax, snapshotSources, snapshotStates } from "#core/backup/snapshots/contract.ts";
import { ageOrTime } from "#core/inspect/changes/contract.ts";
import { keyNameSchema, maskedInput } from "#core/inspect/contents/contract.ts";
import { foldersMax } from "#core/kernel/consul/key-folders.ts";
import { booleanInput } from "#core/kernel/operations/boolean-input.ts";
import { idInput } from "#core/kernel/operations/common-inputs.ts";
import { snapshotMoment } from "#core/kernel/operations/common-outputs.ts";
import { folderInput } from "#core/kernel/operations/folder-input.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { shortenText } from "#core/kernel/text/clean-text.ts";
import {
  partialRestore,
  partialRestoreItem,
  partialRestoreItemsInput,
  plannedValues,
  prefixCharsMax,
  reasonCharsMax,
  requestInput,
  selectionsMax,
} from "#core/restore/partial/contract.ts";
import { folderKeyChanges } from "./names.ts";

export * from "./names.ts";

// The folder role gets these answers. So they have nothing about the rest of the datacenter, and no schema of another
// feature is used as a whole if it could grow.

const datacenterInput = z.object({
  clusterId: z
    .string()
    .trim()
    .min(1)
    .max(200)
    .optional()
    .describe("An ID or a name. A folder's token needs none."),
  datacenter: z.string().trim().min(1).max(200).optional().describe("A folder's token needs none."),
});
export type DatacenterInput = z.infer<typeof datacenterInput>;
export type NamedDatacenter = Datacenter & { clusterName: string };
const datacenterNames = { clusterName: z.string(), datacenter: z.string() };
export const folderObjectRef = z.object({ id: idInput });

export const folderLogInput = datacenterInput.extend({
  folder: folderInput,
  since: ageOrTime
    .optional()
    .describe("An age such as 24h, or a time with its zone. Default: all snapshots."),
  values: booleanInput
    .default(false)
    .describe("Adds the values, which the audit log records. A page then has at most five steps."),
  ...maskedInput,
  step: z
    .string()
    .min(1)
    .max(60)
    .optional()
    .describe("Only this step: now, or a snapshot's ID. The cursor is then the step's keysCursor."),
  cursor: z.string().max(6_000).optional(),
  limit: z.coerce.number().int().min(1).max(200).default(50).describe("The number of steps in a page."),
});

const changedKey = keyNameSchema.extend({
  change: z.enum(folderKeyChanges),
  /** null: they weren't requested, or `valuesProblem` says why they are missing. */
  values: plannedValues.nullable(),
});
export type ChangedFolderKey = z.infer<typeof changedKey>;

const folderChanges = z.object({
  /** Exact, however few keys are named. Locks are left out. */
  counts: z.object({ added: z.number(), changed: z.number(), written: z.number(), removed: z.number() }),
  /** In the order of their bytes. */
  keys: z.array(changedKey),
  /** With `step`, this continues the keys. null: there are no more. */
  keysCursor: z.string().nullable(),
  valuesProblem: z.string().nullable(),
});
export type FolderChanges = z.infer<typeof folderChanges>;

/**
 * The latest snapshot that was taken for this folder since the step before, with its note. It can be older than `since`.
 * null: there is none, nothing has changed, or the request has `step`.
 */
const followedSnapshot = snapshotMoment.extend({ note: z.string() }).nullable();

/** The differences between the latest readable snapshot and the live keys. */
const nowStep = folderChanges.extend({
  checkedAt: z.string(),
  before: snapshotMoment.nullable(),
  follows: followedSnapshot,
  /** Changes whenever a key that differs is written again. */
  revision: z.string(),
  /** How many keys the folder has, including locks. */
  keyCount: z.number(),
  /** How many locks the folder has. They aren't compared. */
  locks: z.number(),
  /** Why the folder could not be compared. The counts say nothing then. */
  problem: z.string().nullable(),
});
export type FolderNowStep = z.infer<typeof nowStep>;

/** A snapshot whose folder differs from the one before. The one that such a step follows is also listed. */
const snapshotRow = folderChanges.extend({
  type: z.literal("snapshot"),
  id: z.string(),
  at: z.string(),
  /** The snapshot that it is compared with. null: no earlier one could be read, so its changes are unknown. */
  before: snapshotMoment.nullable(),
  follows: followedSnapshot,
  /** Whether it was taken for this folder, or for a folder around it. A confined caller only learns that of their own folders. */
  isForFolder: z.boolean(),
  /** How many keys the folder has in it, including locks. */
  keyCount: z.number(),
  /** Whether the live folder is known to be the same. Only the first page knows that. */
  isSameAsNow: z.boolean(),
  /** These three are null if it was only taken for other folders. A confined caller only gets those for their own folders. */
  note: z.string().nullable(),
  byName: z.string().nullable(),
  source: z.enum(snapshotSources).nullable(),
});
export type FolderSnapshotRow = z.infer<typeof snapshotRow>;

/** A full restore, or a partial one that wrote in the folder. */
const restoreRow = z.object({
  type: z.literal("restore"),
  kind: z.enum(["full", "partial", "revert", "undo"]),
  /** For /restores if it is a full one, and otherwise for /recoveries. A confined caller only gets those of reverts in their folders. */
  id: z.string().nullable(),
  at: z.string(),
  /** The time of the snapshot that it restored. */
  snapshotTakenAt: z.string().nullable(),
  /** How many keys it wrote or deleted in the folder. null for a full restore. */
  keyCount: z.number().nullable(),
  /** False: it is still running, did only a part of its work, or its result is unknown. */
  isComplete: z.boolean(),
  /** Only for a revert that ran to its end: how many keys of the folder then differed from the snapshot, if any did. */
  differingKeyCount: z.number().optional(),
  /** For a confined caller, these two are null unless the folder role has reverted a folder of theirs. */
  byName: z.string().nullable(),
  reason: z.string().nullable(),
});
export type FolderRestoreRow = z.infer<typeof restoreRow>;

/** Consecutive snapshots that could not be read. The next step includes their changes. */
const unreadRow = z.object({
  type: z.literal("unread"),
  /** The time of the latest one, and of the oldest. */
  at: z.string(),
  from: z.string(),
  count: z.number(),
});
export type FolderUnreadRow = z.infer<typeof unreadRow>;

export const folderLog = z.object({
  folder: z.string(),
  ...datacenterNames,
  /** Only on the first page, and for the step `now`. */
  now: nowStep.nullable(),
  /** Newest first. */
  rows: z.array(z.discriminatedUnion("type", [snapshotRow, restoreRow, unreadRow])),
  nextCursor: z.string().nullable(),
  /** How many snapshots this page covers. */
  snapshots: z.number(),
  /** In how many snapshots of a very large folder a write that keeps the value's length wouldn't be found. */
  unchecked: z.number(),
  /** Whether there are snapshots from before `since`. */
  hasEarlier: z.boolean(),
  /** The reverts in or around the folder that wait for approval, and that the caller can open. */
  waitingRevertIds: z.array(z.string()),
});
export type FolderLog = z.infer<typeof folderLog>;

export const revertInput = datacenterInput.extend({
  folder: folderInput.optional(),
  folders: z
    .array(folderInput)
    .min(1)
    .max(foldersMax)
    .optional()
    .describe("Instead of folder. They get one plan and one approval."),
  to: z
    .string()
    .trim()
    .max(100)
    .refine(
      (text) => /^s-\w+$/.test(text) || ageOrTime.safeParse(text).success,
      "Enter a snapshot's ID, an age such as 2h, or a time with its zone such as 2026-07-23T03:00:00Z",
    )
    .describe("A snapshot's ID. An age or a time means the latest verified snapshot at or before then."),
  only: z
    .array(z.string().min(1).max(prefixCharsMax))
    .min(1)
    .max(selectionsMax)
    .optional()
    .describe("Only these keys. A name that doesn't start with the folder is relative to it."),
  change: folderObjectRef.shape.id
    .optional()
    .describe(
      "A later snapshot's ID. Only the keys that changed between the two are reverted, unless they were changed again since.",
    ),
});
export const revertPageInput = partialRestoreItemsInput.omit({ show: true }).extend({
  values: booleanInput.default(false).describe("Adds the values, which the audit log records."),
  ...maskedInput,
});
/** A pipeline's label can be empty, or a whole commit message. Neither may stop its rollback. */
const toLabelInput = (charsMax: number, fallback: string) =>
  z
    .string()
    // As much as a request can have.
    .max(256 * 1024)
    .overwrite((text) => shortenText(text.trim(), charsMax) || fallback)
    .default(fallback)
    .describe(`Shortened to ${charsMax} characters.`);
export const applyRevertInput = requestInput
  .omit({ strict: true })
  .extend({ reason: toLabelInput(reasonCharsMax, "No reason was given") });
export const planRevertInput = revertInput.extend({
  apply: applyRevertInput
    .omit({ id: true })
    .optional()
    .describe(
      "Also applies the plan, if it can start while the request waits. Without Prefer: wait, that is for 50 seconds.",
    ),
});
export const appliedRevert = folderObjectRef.extend({
  /** Nothing was written, because someone else must approve it. Their approval applies it. */
  waiting: z.boolean(),
});

const namedKeys = partialRestore.shape.missing.pick({ count: true, names: true });
export const folderRevert = z.object({
  id: z.string(),
  /** `applied`: all of its keys matched the snapshot afterwards. `partial`: some differed, or were left alone. `interrupted`: that is unknown. */
  state: partialRestore.shape.state,
  /** The first of `folders`. */
  folder: z.string(),
  folders: z.array(z.string()),
  clusterId: partialRestore.shape.clusterId,
  ...datacenterNames,
  snapshotId: z.string(),
  snapshotTakenAt: z.string().nullable(),
  /** As requested, with full names. Unless both are null, the state says nothing about the folder's other keys. */
  only: z.array(z.string()).nullable(),
  change: z.string().nullable(),
  /** The keys of `change` that were changed again since, and stay as they are. The first 200 are named. */
  leftOut: namedKeys,
  counts: partialRestore.shape.counts,
  /** False: its writes need several transactions. */
  isAtomic: z.boolean(),
  /** A later restore undid what the snapshot has in some keys. Without `accepted: ["reverted"]`, so many writes are skipped. */
  restoredSince: z.object({ text: z.string(), writeCount: z.number() }).nullable(),
  /** What it leaves alone because of a doubt, and why its writes ended early. It is no match then. Otherwise null. */
  causeText: z.string().nullable(),
  /** How many locks it leaves alone, and the first 200. */
  locks: z.number(),
  lockNames: z.array(z.string()),
  /** The keys that the plan can't write, with ten names. After applying, those that differ, with 1,000 names. */
  missing: namedKeys,
  /** Why the caller needs someone else's approval to apply it, or null. */
  approvalText: z.string().nullable(),
  requestState: partialRestore.shape.requestState,
  /** Only for the caller who requested it. */
  decline: z.object({ byName: z.string(), reason: z.string().nullable() }).nullable(),
  outcomeText: z.string().nullable(),
  /** An earlier revert of all its keys has undone these changes, so it needs `accepted: ["reverted"]`. Otherwise null. */
  refusalText: z.string().nullable(),
  /** The snapshot to revert to instead. */
  earlierSnapshotId: z.string().nullable(),
  /** It has failed because Consul or Snapkeep was unavailable. Repeat the last request: to plan, or to apply. */
  isOutage: z.boolean(),
  /** The keys that it writes or deletes. Empty while it is running. */
  rows: z.array(
    keyNameSchema.extend({
      ...partialRestoreItem.pick({ action: true, result: true }).shape,
      /** Only known for the first 1,000 such keys. */
      isRestoredSince: z.boolean(),
      /** null: they weren't requested, have expired, or the page has too many bytes. */
      values: plannedValues.nullable(),
    }),
  ),
  nextCursor: z.string().nullable(),
});
export type FolderRevert = z.infer<typeof folderRevert>;

export const folderSnapshotInput = datacenterInput.extend({
  note: toLabelInput(noteCharsMax, ""),
  folder: folderInput
    .optional()
    .describe(
      "The folder that it is for, which can then be reverted to it even if it has no keys yet. Default: the caller's own folders.",
    ),
});
export const folderSnapshot = z.object({
  id: z.string(),
  /** `waiting`: it hasn't started, because other callers can still share it. */
  state: z.enum(["waiting", ...snapshotStates]),
  ...datacenterNames,
  takenAt: z.string().nullable(),
  failureText: z.string().nullable(),
});
export type FolderSnapshot = z.infer<typeof folderSnapshot>;
