import { z } from "zod";
import { idInput } from "#core/kernel/operations/common-inputs.ts";
import { actorKinds, auditOutcomes, chainBreaks, exportFormats } from "./names.ts";

export * from "./names.ts";

const fields = z.record(z.string(), z.unknown()).nullable();
const entryNumber = z.coerce.number().int().positive().max(Number.MAX_SAFE_INTEGER);

/** An entry of the log. Entries are never changed. */
export const auditEntry = z.object({
  /** Increases by one without gaps, in the order of writing, regardless of the clock. */
  entry: z.number(),
  at: z.string(),
  actorKind: z.enum(actorKinds),
  /** The ID of the user or API token; null for Snapkeep itself and for unauthenticated callers. */
  actorId: z.string().nullable(),
  actorName: z.string(),
  /** The strongest role at that moment. */
  role: z.string(),
  /** "password", "passkey", "Okta" …; null for other callers. */
  signedInWith: z.string().nullable(),
  address: z.string(),
  userAgent: z.string().nullable(),
  door: z.string(),
  action: z.string(),
  target: z.string(),
  targetId: z.string().nullable(),
  /** The snapshot that the action affected, if the target is something else. */
  snapshotId: z.string().nullable(),
  clusterId: z.string().nullable(),
  datacenter: z.string().nullable(),
  reason: z.string().nullable(),
  outcome: z.enum(auditOutcomes),
  /** Details of the outcome: "209.9 MB", "No cluster leader". */
  detail: z.string().nullable(),
  /** The changed fields and their related ones, before and after. */
  changes: z.object({ before: fields, after: fields }).nullable(),
  requestId: z.string(),
  correlationId: z.string(),
  /** SHA-256 over the row and the hash before, hex; null only for a row from before the upgrade, until the next start. */
  hash: z.string().nullable(),
});
export type AuditEntry = z.infer<typeof auditEntry>;

/** What the sentence of an entry is made of. */
export type SentenceFacts = Pick<
  AuditEntry,
  "actorKind" | "actorName" | "action" | "target" | "targetId" | "outcome" | "detail" | "changes"
>;
/** `name` and `code` are texts from users, such as a datacenter and a key. */
const sentencePart = z.object({ text: z.string(), kind: z.enum(["words", "name", "code"]) });
export type SentencePart = z.infer<typeof sentencePart>;
export const auditEdit = z.object({
  /** The path in `changes`, such as `config.lockDays`. */
  field: z.string(),
  label: z.string(),
  /** null for a secret. `after` is "changed" then. */
  before: z.string().nullable(),
  after: z.string(),
});
export type AuditEdit = z.infer<typeof auditEdit>;
/** `creator` is null for a token from the command line. */
const auditToken = z.object({ id: z.string(), name: z.string(), creator: z.string().nullable() });
export type AuditToken = z.infer<typeof auditToken>;
/** A failed snapshot has no file. */
export const deletedSnapshot = z.object({ takenAt: z.iso.datetime(), fileName: z.string().nullable() });
/** What the IDs in an entry stand for now. */
const mentions = z.object({
  /** Its snapshots, unless they were deleted. */
  snapshots: z.array(z.object({ id: z.string(), takenAt: z.string() })),
  /** If the reason names a restore: the time of the snapshot that it restored. */
  restoredTo: z.string().nullable(),
  /** For `restore.send`: the cluster that got the data, unless it was removed. */
  sentToClusterId: z.string().nullable(),
});
export type Mentions = z.infer<typeof mentions>;
/** The two users behind an approved action. `requestedBy` is "unknown" if the request's entry is archived. */
const auditApproval = z.object({ requestedBy: z.string(), approvedBy: z.string() });
export type AuditApproval = z.infer<typeof auditApproval>;
/** An entry in words. They are neither stored nor hashed, and can differ between versions. */
const sentenceFields = {
  sentence: z.array(sentencePart),
  edits: z.array(auditEdit),
  mentions,
  /** Set for an approved action, for its request and for its approval. */
  approval: auditApproval.nullable(),
  /** The API token that acted. */
  token: auditToken.nullable(),
  /** Only for the deletion of a snapshot. Entries from 1.3 or earlier lack it. */
  deletedSnapshot: deletedSnapshot.nullable(),
};

/** A cluster with its current name, or with its ID if no name is known. */
const auditCluster = z.object({ id: z.string(), name: z.string() });
export type AuditCluster = z.infer<typeof auditCluster>;
/** The cluster that an entry is about. Unlike `clusterId`, it is also set for outcomes of earlier versions. */
const cluster = auditCluster.nullable();

/** The filters in the URL. Empty means any. */
export const auditFilter = z.object({
  /**
   * Matches a phrase in target, IDs, actor, address, request, reason or detail, the words of actions and results, and
   * the names of clusters, of API tokens' creators and of downloaded files. The last word can be incomplete.
   */
  q: z.string().trim().max(200).optional(),
  /** Also matches an outcome without a cluster if its intent has this one. */
  clusterId: z.string().trim().max(60).optional(),
  /** The exact name. */
  actor: z.string().max(200).optional(),
  /** `person`: excludes actions of Snapkeep and programs. */
  actorKind: z.enum(actorKinds).optional(),
  /** `snapshot.take`, or `snapshot.` for all actions with this prefix. Commas separate several. */
  action: z.string().max(200).optional(),
  outcome: z.enum(auditOutcomes).optional(),
  /** ISO times; from inclusive, to exclusive. */
  from: z.iso.datetime().max(100).optional(),
  to: z.iso.datetime().max(100).optional(),
  correlationId: z.string().max(100).optional(),
  targetId: z.string().max(200).optional(),
  /** Rows that touch this snapshot while their target is something else. */
  snapshotId: z.string().max(100).optional(),
});

export const auditListInput = auditFilter.extend({
  /** The `nextCursor` or `previousCursor` of another page. */
  cursor: z.string().max(200).optional(),
  limit: z.coerce.number().int().min(1).max(200).default(100),
});
export type AuditListInput = z.input<typeof auditListInput>;

/** In a list, the first entry of an action refers to the last, so that one line can show both. */
const auditRow = auditEntry.extend({
  ...sentenceFields,
  cluster,
  /** The entry with the outcome of this action; null if there is none yet, and for all other entries. */
  endedBy: z.number().nullable(),
});
export type AuditRow = z.infer<typeof auditRow>;
export const auditPage = z.object({
  /** Newest first. */
  rows: z.array(auditRow),
  /** The number of matches, or a minimum if it isn't exact, which can be less than `countMax`. */
  total: z.number(),
  totalIsExact: z.boolean(),
  /** The number of matches before this page, for "Rows 101 to 200 of 312"; at most `countMax`. */
  offset: z.number(),
  /** If nothing matches: the words of `q` that no entry has. Without them, there can be matches. */
  unmatchedWords: z.array(z.string()),
  /** The number of entries in the log, without the filter and without archived ones. */
  all: z.number(),
  nextCursor: z.string().nullable(),
  previousCursor: z.string().nullable(),
});
export type AuditPage = z.infer<typeof auditPage>;

export const auditEntryInput = z.object({ entry: entryNumber });
export const auditEntryDetail = auditEntry.extend({
  ...sentenceFields,
  cluster,
  /** The hash before the first entry for entry 1; null if the entry has no hash yet. */
  previousHash: z.string().nullable(),
  /** null at the head of the chain. */
  nextHash: z.string().nullable(),
  /** The adjacent entry numbers in the whole log; null at its ends and after an archived entry. */
  neighbours: z.object({ previous: z.number().nullable(), next: z.number().nullable() }),
  /** The entries with the same correlation ID, including this one, oldest first; at most 100. */
  correlated: z.array(auditEntry.extend(sentenceFields)),
  /** For an approved action: the entries of its request, approval and run that have another correlation ID. */
  linked: z.array(auditEntry.extend(sentenceFields)),
  /** The affected snapshot, if an old version logged another one by mistake. */
  reallyOf: z.string().nullable(),
});
export type AuditEntryDetail = z.infer<typeof auditEntryDetail>;

export const auditFacets = z.object({
  actors: z.array(z.string()),
  actions: z.array(z.string()),
  /** Values for the filter `action` with their words: each group of actions, followed by its members. */
  actionFilters: z.array(z.object({ value: z.string(), label: z.string() })),
  /** The users who have created an API token. */
  tokenCreators: z.array(z.string()),
  /** Including removed ones. */
  clusters: z.array(auditCluster),
  /** The time of the first entry, even if it is archived. null: there is none. */
  beginsAt: z.string().nullable(),
});
export type AuditFacets = z.infer<typeof auditFacets>;

const brokenEntry = z.object({
  /** The first changed entry. */
  entry: z.number(),
  kind: z.enum(chainBreaks),
  words: z.string(),
});
export type BrokenEntry = z.infer<typeof brokenEntry>;

/** A break that a check has found. It stays on record, even if the entry is put back. */
export const chainBreak = brokenEntry.extend({ foundAt: z.string() });
export type ChainBreak = z.infer<typeof chainBreak>;

export const chainReport = z.object({
  /** `unchecked`: no break was found, but a part of the log couldn't be read. */
  state: z.enum(["intact", "broken", "empty", "unchecked"]),
  /** What couldn't be read, as a sentence. */
  readError: z.string().nullable(),
  checkedAt: z.string(),
  /** The number of checked entries, without archived ones. */
  entries: z.number(),
  firstEntry: z.number().nullable(),
  lastEntry: z.number().nullable(),
  /** The hash that the head row holds. */
  head: z.string().nullable(),
  /** The last archived entry. */
  archivedThrough: z.number().nullable(),
  /** Archive files that only other hosts have. Their entries weren't checked. */
  archivesElsewhere: z.number(),
  anchors: z.object({ checked: z.number(), lastEntry: z.number().nullable() }),
  broken: brokenEntry.nullable(),
  durationMs: z.number(),
});
export type ChainReport = z.infer<typeof chainReport>;

/** The result of the last check; null before the first one, some seconds after a start. */
export const lastChainReport = z.object({
  report: chainReport.nullable(),
  /** Entries that were written since that check. */
  unchecked: z.number(),
  /** Whether a check is running. This request starts one if there are unchecked entries. */
  isChecking: z.boolean(),
});
export type LastChainReport = z.infer<typeof lastChainReport>;

export const activityInput = z.object({ id: idInput });
const activityEvent = auditEntry
  .pick({
    entry: true,
    at: true,
    action: true,
    outcome: true,
    actorName: true,
    actorKind: true,
    detail: true,
    target: true,
    requestId: true,
    address: true,
  })
  .extend({ reallyOf: z.string().nullable(), approval: auditApproval.optional() });
export type ActivityEvent = z.infer<typeof activityEvent>;
/** The events of a snapshot, newest first, at most 100. */
export const activity = z.object({ events: z.array(activityEvent), more: z.boolean() });
export type Activity = z.infer<typeof activity>;

export const exportInput = auditFilter.extend({ format: z.enum(exportFormats) });
export type ExportInput = z.input<typeof exportInput>;
/** Opens the export once, only for the user who requested it and until it expires. */
export const auditExportTicket = z.object({ url: z.string(), expiresAt: z.string() });

/** A sealed range of entries that is, or is about to be, in an archive file. */
export const auditSegment = z.object({
  firstEntry: z.number(),
  lastEntry: z.number(),
  firstAt: z.string(),
  lastAt: z.string(),
  file: z.string(),
  fileBytes: z.number(),
  fileSha256: z.string(),
  lastHash: z.string(),
  /** null while the file hasn't been read back. */
  archivedAt: z.string().nullable(),
});
export type AuditSegment = z.infer<typeof auditSegment>;
export const auditSegments = z.object({ segments: z.array(auditSegment) });

export const archiveInput = z.object({
  /** Entries of this many days stay. */
  keepDays: z.coerce.number().int().min(1).max(36_500),
});
export const archiveReport = z.object({
  /** The segments of this run. */
  archived: z.array(auditSegment),
  removedEntries: z.number(),
  /** The last archived entry; null if there is none. */
  archivedThrough: z.number().nullable(),
});
export type ArchiveReport = z.infer<typeof archiveReport>;
