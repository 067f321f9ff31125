import { z } from "zod";
import {
  fieldDifference,
  keyNameSchema,
  keyValue,
  maskedInput,
  revealReason,
} from "#core/inspect/contents/contract.ts";
import { origin } from "#core/inspect/origin/contract.ts";
import { consulToken } from "#core/kernel/consul/consul-token.ts";
import { booleanInput } from "#core/kernel/operations/boolean-input.ts";
import { datacenterInput, idInput, pageInputs } from "#core/kernel/operations/common-inputs.ts";
import { explainedStep } from "#core/restore/verdict/contract.ts";
import {
  exceptionsMax,
  partialRestoreActions,
  partialRestoreResults,
  partialRestoreStates,
  prefixCharsMax,
  restorableKinds,
  selectionsMax,
} from "./names.ts";

export * from "./names.ts";

// Partial restores: selected parts of a snapshot are compared with a live datacenter, applied without overwriting other
// changes, and can be undone.

const onlyMissing = z
  .boolean()
  .optional()
  .describe("Existing keys and records stay unchanged, whatever their values.");
const lossId = z
  .string()
  .min(1)
  .max(200)
  .optional()
  .describe(
    "Narrows the selection to the records of this loss, and only adds them, also to an existing config entry. " +
      "If an intention or service would have a different effect today, onlyMissing decides. " +
      "With true, as in GET /losses, the plan leaves it out and lists it in missing. " +
      "With false, as in the actions of a datacenter's status, the plan includes it with a warning.",
  );
/** The identities of records to leave out, such as the AccessorID of a token that was revoked on purpose. */
const except = z.array(z.string().min(1).max(20_000)).max(exceptionsMax).optional();
export const selection = z.union([
  /** A key's bytes in base64url, as the contents pages name keys. */
  z.object({ keyId: z.string().min(1).max(200_000), onlyMissing, lossId }),
  /** All keys with this prefix. An empty prefix means every key. */
  z.object({ prefix: z.string().max(prefixCharsMax), onlyMissing, lossId }),
  z.object({ kind: z.enum(restorableKinds), identity: z.string().min(1).max(20_000), onlyMissing, lossId }),
  /** All missing records of a kind. Strict, so that an invalid identity doesn't select them all. */
  z
    .strictObject({ kind: z.enum(restorableKinds), onlyMissing, lossId, except })
    .refine(
      (kindSelection) => kindSelection.onlyMissing === true || kindSelection.lossId !== undefined,
      "Add an identity, or set onlyMissing",
    ),
]);
export type PartialRestoreSelection = z.infer<typeof selection>;
/** A revert: the folder becomes what it is in the snapshot, so keys that were added since are deleted. */
const revertSelection = z.object({
  folder: z.string(),
  /** Only these keys, by their full names. */
  only: z.array(z.string()).optional(),
  /** Only the keys that changed up to this later snapshot, and haven't been written since. */
  change: z.string().optional(),
});
/** A plan from a comparison names its folders and record types, because it can have 200,000 single keys. */
const plannedSelection = z.union([
  ...selection.options,
  z.object({ differences: z.string(), kind: z.enum(restorableKinds) }),
  z.strictObject({ differences: z.string() }),
  revertSelection,
]);
export type PlannedSelection = z.infer<typeof plannedSelection>;

const token = consulToken.optional();
export const planInput = z.object({
  snapshotId: idInput,
  clusterId: idInput,
  datacenter: datacenterInput,
  selections: z.array(selection).min(1, "Select at least one key or record").max(selectionsMax),
  /** A token for this operation only. Never stored. */
  token,
});
export type PlanInput = z.input<typeof planInput>;

export const partialRestoreItem = z.object({
  /** `kv:<keyId>` or `<kind>:<identity>`. */
  key: z.string(),
  kind: z.enum(["kv", ...restorableKinds]),
  label: z.string(),
  /** Only for keys. */
  name: keyNameSchema.nullable(),
  action: z.enum(partialRestoreActions),
  /** The size of the value in the datacenter and in the snapshot; for other kinds, that of the record as JSON. */
  liveBytes: z.number().nullable(),
  snapshotBytes: z.number().nullable(),
  /** The pattern that redacts the value on pages. */
  closed: z.string().nullable(),
  /** The differences: value, flags, or field names for other kinds. */
  parts: z.array(z.string()),
  /** The permissions of an ACL token, or the sources and services that change in a config entry. Otherwise empty. */
  detail: z.string(),
  /** null until the plan was applied. */
  result: z.enum(partialRestoreResults).nullable(),
  /** Consul's own words, or a note about another change. Otherwise empty. */
  resultText: z.string(),
});
export type PartialRestoreItem = z.infer<typeof partialRestoreItem>;

/** Checks that the preflight of a full restore has, too, have its names. Never rename one: programs accept them by name. */
const planWarning = z.object({
  name: z.enum([
    "vault",
    "sessions",
    "same_cluster",
    "datacenter_name",
    "auth_methods",
    "unknown_agent",
    "token",
    "deleted_tokens",
    "links",
    "changed_acls",
    "dropped_fields",
    "deleted_items",
    "lifted_denies",
    "origin",
    "keys_below",
    "reverted",
  ]),
  title: z.string(),
  detail: z.string(),
  todo: z.string(),
  /** The text of its checkbox. */
  accept: z.string(),
  tokens: z
    .array(z.object({ accessorId: z.string(), description: z.string() }))
    .optional()
    .describe("Only for deleted_tokens: the first 200, by description."),
  folders: z
    .array(z.string())
    .optional()
    .describe("Only for keys_below: the prefixes that POST /recoveries/{id}/add-folders adds."),
});
export type PlanWarning = z.infer<typeof planWarning>;

const counts = z.object({
  create: z.number(),
  update: z.number(),
  delete: z.number(),
  unchanged: z.number(),
  applied: z.number(),
  matched: z.number(),
  conflict: z.number(),
  refused: z.number(),
  unknown: z.number(),
  undone: z.number(),
  undoConflict: z.number(),
});
export type PartialRestoreCounts = z.infer<typeof counts>;
const missing = z.object({
  count: z.number(),
  /** The first ten. After a revert, up to 1,000 of the keys that differ. */
  names: z.array(z.string()),
  /** What to do, once for each cause. */
  todos: z.array(z.string()),
});
export type UnrestoredItems = z.infer<typeof missing>;
/** The user and the reason are null if an earlier version has kept no record of them. */
export const planEvent = z.object({
  byName: z.string().nullable(),
  at: z.string(),
  reason: z.string().nullable(),
});
export type PartialRestoreEvent = z.infer<typeof planEvent>;
const requestState = z.enum(["waiting", "approved", "declined", "expired"]);
const approvalRequest = z.object({
  state: requestState,
  /** For POST /approvals/{id}/agree and /decline. null once the request was decided or removed. */
  id: z.string().nullable(),
  byName: z.string(),
  /** null if an earlier version has kept no record of it. */
  at: z.string().nullable(),
  reason: z.string(),
  /** The names of the warnings that the requester accepted. null once the request was decided or removed. */
  accepted: z.array(z.string()).nullable(),
  /** Whether the caller requested it, also with an API token. Only known while it has an `id`. */
  isOwn: z.boolean(),
  /** Whether the caller can approve it now. That needs the role for the target and for the snapshot. */
  mayApprove: z.boolean(),
  /** Why it needs approval, while it waits. */
  whyText: z.string().nullable(),
  /** The approval or the decline. */
  decision: planEvent.nullable(),
});
export type ApprovalRequest = z.infer<typeof approvalRequest>;
export const partialRestore = z.object({
  id: z.string(),
  state: z.enum(partialRestoreStates),
  /** From 0 to 1 while it is running, if known. */
  progress: z.number().nullable(),
  /** Why it is currently waiting: Consul asks to slow down. */
  waitingText: z.string().nullable(),
  snapshotId: z.string(),
  snapshotTakenAt: z.string().nullable(),
  snapshotDatacenter: z.string().nullable(),
  /** Whether the snapshot is from the target. null until the plan is ready, and for plans of older versions. */
  origin: origin.nullable(),
  clusterId: z.string().nullable(),
  clusterName: z.string(),
  datacenter: z.string(),
  selections: z.array(plannedSelection),
  reason: z.string(),
  byName: z.string(),
  /** Only if it was applied by an approval. `byName` is the approver then. */
  requestedBy: z.string().optional(),
  plannedAt: z.string(),
  appliedAt: z.string().nullable(),
  undoneAt: z.string().nullable(),
  /** Oldest first. An undo that skipped items can be repeated. */
  undos: z.array(planEvent),
  /** The state of the latest request for approval, if there is one that wasn't withdrawn. */
  requestState: requestState.optional(),
  counts,
  /** What the plan leaves out, and why: locks, sessions, kinds that this Consul doesn't support. */
  notes: z.array(z.string()),
  /** What was selected, but is left out of the plan or wasn't written. Locks in a selected folder don't count. */
  missing,
  /** What to do if applications still fail after it was applied. */
  nextSteps: z.array(explainedStep),
  /** As they were when the plan was created. */
  warnings: z.array(planWarning),
  outcomeText: z.string().nullable(),
  canApply: z.boolean(),
  canUndo: z.boolean(),
  /** Why it can't be undone, if users would expect that. */
  withoutUndoText: z.string().nullable(),
  /** Until then the values are kept. */
  valuesKeptUntil: z.string(),
  correlationId: z.string(),
});
export type PartialRestore = z.infer<typeof partialRestore>;
const onePartialRestore = partialRestore.extend({
  /** Why someone else must approve the plan before it can be applied, or null. */
  approvalText: z.string().nullable(),
});
export type PartialRestoreWithApproval = z.infer<typeof onePartialRestore>;
export const partialRestoreDetail = onePartialRestore.extend({
  /** Why the caller only gets the sizes of its values, or null. */
  withoutValuesText: z.string().nullable(),
  /** The latest request for approval, unless it was withdrawn. It expires with the plan, at `valuesKeptUntil`. */
  request: approvalRequest.nullable(),
});
export type PartialRestoreDetail = z.infer<typeof partialRestoreDetail>;
export const planChanges = z.object({
  restoredKeys: z.number(),
  deletedKeys: z.number(),
  /** The type of the other records. null: there are none, or they have several types. */
  recordKind: z.enum(restorableKinds).nullable(),
  /** The only key, or the folder that has all keys, or else the first top folder. Empty if there is none. */
  path: z.string(),
  /** How many other top folders, or keys without a folder, there are besides `path`. */
  otherPaths: z.number(),
});
export type PlanChanges = z.infer<typeof planChanges>;
/** Only callers who can read the plan get these additions. */
const partialRestoreRow = partialRestore.extend({
  /** What the plan writes. null until it is ready, and for plans of older versions. */
  changes: planChanges.nullable(),
  request: approvalRequest.nullable(),
});
export type PartialRestoreRow = z.infer<typeof partialRestoreRow>;
export const partialRestorePage = z.object({
  rows: z.array(partialRestoreRow),
  nextCursor: z.string().nullable(),
});
export type PartialRestorePage = z.infer<typeof partialRestorePage>;
export const partialRestoreListInput = z.object({
  snapshotId: z.string().max(60).optional(),
  withoutUnused: booleanInput
    .default(false)
    .describe("Leave out the plans that were never applied or requested."),
  ...pageInputs,
});
export type PartialRestoreListInput = z.input<typeof partialRestoreListInput>;

export const partialRestoreRef = z.object({ id: idInput });
export const partialRestoreItemsInput = partialRestoreRef.extend({
  /** A list with commas of create, update, delete, unchanged, conflict, refused, applied, matched, undone, undo_conflict, unknown. */
  show: z.string().max(120).optional(),
  cursor: z.string().max(200).optional(),
  limit: z.coerce.number().int().min(1).max(500).default(100),
});
export const partialRestoreItemsPage = z.object({
  rows: z.array(partialRestoreItem),
  nextCursor: z.string().nullable(),
});
export type PartialRestoreItemsPage = z.infer<typeof partialRestoreItemsPage>;

const itemInput = partialRestoreRef.extend({
  item: z.string().min(1).max(30_000).describe("The key field of a row of GET /recoveries/{id}/items."),
});
export const itemValuesInput = itemInput.extend(maskedInput);
export const revealItemInput = itemInput.extend({ reason: revealReason });
const plannedValue = keyValue.extend({
  entry: keyValue.shape.entry.pick({ valueBytes: true, flags: true, closed: true }),
});
/** A key as the plan has stored it. null: it doesn't exist on that side. */
export const plannedValues = z.object({ before: plannedValue.nullable(), after: plannedValue.nullable() });
export type PlannedValues = z.infer<typeof plannedValues>;
const liveItem = z.object({
  state: z
    .enum(["unchanged", "changed", "matched", "unknown"])
    .describe("changed: applying skips it. matched: someone else has already made the planned change."),
  /** Why it is unknown. Otherwise empty. */
  text: z.string(),
});
export type LiveItem = z.infer<typeof liveItem>;
export const itemValues = plannedValues.extend({
  /** The changes of a config entry or policy, which has neither `before` nor `after`. null for a key. */
  fields: z.array(fieldDifference).nullable(),
  /** Whether it has changed in Consul since the plan was created. null once the plan was applied. */
  live: liveItem.nullable(),
});
export type PlanItemValues = z.infer<typeof itemValues>;

export const addFoldersInput = partialRestoreRef.extend({ token });

export const reasonCharsMax = 500;
const reason = z.string().trim().min(1, "Enter a reason").max(reasonCharsMax);
/** Without a token, because waiting requests are stored. */
export const requestInput = partialRestoreRef.extend({
  reason,
  /** The names of the plan's warnings. */
  accepted: z.array(z.string().max(40)).max(100).default([]),
  /** Whether `accepted` must also contain the routine warning `sessions`. Otherwise, the audit log only records it. */
  strict: z.boolean().default(false),
});
export const applyInput = requestInput.extend({ token });
export const undoInput = partialRestoreRef.extend({ reason, token });
