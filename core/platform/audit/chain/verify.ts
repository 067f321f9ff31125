import { setImmediate as nextTurn } from "node:timers/promises";
import type { Logger } from "#core/kernel/logger.ts";
import { type BrokenEntry, type ChainReport, firstPreviousHash } from "../contract.ts";
import type { Anchor, KnownAnchors } from "../outside/anchors.ts";
import type { AuditBounds, AuditStore, SegmentRow } from "../store.ts";
import { type ChainLink, getAuditColumn, getEntryNumber, type Seals, type StoredRow } from "./canonical.ts";
import { diagnoseBrokenEntry, isIntact, type RowBatchReader, verifyChainLines } from "./chain-check.ts";
import { describeAuditReadError, isUndecodable } from "./read-error.ts";
import {
  type ArchiveFileCounts,
  type ChainDeps,
  checkSegment,
  createAnchorMismatchFinding,
  type NoteUnread,
} from "./segment-check.ts";

/** About 15 ms of work on a slow processor, so that other requests aren't delayed. */
const batchRows = 250;

type Deps = ChainDeps & {
  log: Logger;
  readAnchors: () => Promise<KnownAnchors>;
  /** Ends the check without a report. */
  signal: AbortSignal;
};
/** Checks the whole chain: archive files, rows, head, anchors. Reports the first problem in the log. */
export async function verifyAuditChain(deps: Deps): Promise<ChainReport> {
  const { store, clock, signal } = deps;
  signal.throwIfAborted();
  const startedMs = clock.monotonicMs();
  const readErrors: string[] = [];
  const noteUnread: NoteUnread = (what, error) => {
    signal.throwIfAborted();
    deps.log.error({ err: error, what }, "audit log could not be read for its check");
    readErrors.push(describeAuditReadError(what, error));
    return null;
  };
  // Read the anchors first: a later one could name an entry after `bounds`.
  const { anchors = [], fault = null } =
    (await deps.readAnchors().catch((error) => noteUnread("The anchors", error))) ?? {};
  const bounds = await store.readBounds();
  const archivedThrough = getLastArchivedEntry(bounds);
  const isEmpty = bounds.head === null && bounds.last === null && bounds.segments.length === 0;
  const archives: ArchiveFileCounts = { here: [], elsewhere: 0 };
  const firstBreak = isEmpty
    ? checkEmptyLogAnchors(anchors)
    : await findFirstBrokenEntry(deps, { bounds, anchors, archives, noteUnread }).catch((error) =>
        noteUnread("Some entries", error),
      );
  const broken = await addBackupRestoreExplanation(store, anchors, firstBreak ?? toLostAnchorsFinding(fault));
  // Another process has archived a segment in the meantime, so its rows are missing here.
  if (broken !== null && getLastArchivedEntry(await store.readBounds()) !== archivedThrough)
    return verifyAuditChain(deps);
  await deps.folderFiles.noteArchives(archives.here).catch((error) => noteUnread("The audit folder", error));
  const [readError = null] = readErrors;
  const unbroken = readError !== null ? "unchecked" : isEmpty ? "empty" : "intact";
  const firstEntry = bounds.last === null ? null : archivedThrough + 1;
  return {
    state: broken === null ? unbroken : "broken",
    readError,
    checkedAt: new Date(clock.nowMs()).toISOString(),
    entries: bounds.last === null ? 0 : Math.max(0, bounds.last - archivedThrough),
    firstEntry,
    lastEntry: bounds.last,
    head: bounds.head?.hash ?? null,
    archivedThrough: archivedThrough === 0 ? null : archivedThrough,
    archivesElsewhere: archives.elsewhere,
    anchors: { checked: anchors.length, lastEntry: anchors.at(-1)?.entry ?? null },
    broken,
    durationMs: Math.round(clock.monotonicMs() - startedMs),
  };
}

/**
 * After a restore from a backup, anchors of entries that were written later are left. A restore only explains an anchor
 * from before it. Otherwise, one restore would excuse every later truncation of the log.
 */
async function addBackupRestoreExplanation(
  store: AuditStore,
  anchors: readonly Anchor[],
  broken: BrokenEntry | null,
): Promise<BrokenEntry | null> {
  if (broken?.kind !== "anchor") return broken;
  const restored = await store.findDatabaseRestoreEntry(broken.entry);
  if (restored === null) return broken;
  const [row] = await readBatchOrSingleRow(store, restored, restored);
  const restoredAtMs = Date.parse(String(getAuditColumn(row?.[0] ?? [], "at")));
  if (!anchors.some(({ entry, at }) => entry === broken.entry && Date.parse(at) <= restoredAtMs))
    return broken;
  const words = `Entry ${restored} says why: the database was restored from a backup, and entry ${restored - 1} is the last one from before.`;
  return { ...broken, words: `${broken.words} ${words}` };
}

const isArchived = (segment: SegmentRow) => segment.archivedAt !== null;
const getLastArchivedEntry = ({ segments }: AuditBounds) =>
  segments.filter(isArchived).at(-1)?.lastEntry ?? 0;

/** Finds anchors of entries although the log is empty. */
function checkEmptyLogAnchors(anchors: readonly Anchor[]): BrokenEntry | null {
  const last = anchors.reduce((highest, { entry }) => Math.max(highest, entry), 0);
  if (last === 0) return null;
  const words = `The log is empty, but an anchor exists for entry ${last}. All entries were deleted.`;
  return { entry: 1, kind: "anchor", words };
}

const toLostAnchorsFinding = (words: string | null): BrokenEntry | null =>
  words === null ? null : { entry: 1, kind: "anchor", words };

async function findFirstBrokenEntry(
  deps: Deps,
  {
    bounds,
    anchors,
    ...findings
  }: { bounds: AuditBounds; anchors: readonly Anchor[]; archives: ArchiveFileCounts; noteUnread: NoteUnread },
): Promise<BrokenEntry | null> {
  const anchored = new Map<number, string>();
  for (const { entry, hash } of anchors) {
    if ((anchored.get(entry) ?? hash) !== hash) return createAnchorMismatchFinding(entry);
    anchored.set(entry, hash);
  }
  const walk: ChainLink = { entry: 0, hash: firstPreviousHash };
  for (const segment of bounds.segments.filter(isArchived)) {
    deps.signal.throwIfAborted();
    const fault = await checkSegment(deps, segment, { walk, bounds, anchored, ...findings });
    if (fault !== null) return fault;
    walk.entry = segment.lastEntry;
    walk.hash = segment.lastHash;
  }
  return (
    (await findBrokenDatabaseRow(deps, bounds, walk, anchored)) ??
    (await findBrokenChainEnd(deps, bounds, walk, anchored))
  );
}

async function findBrokenDatabaseRow(
  { store, seals, signal }: Deps,
  bounds: AuditBounds,
  walk: ChainLink,
  anchored: Map<number, string>,
): Promise<BrokenEntry | null> {
  if (bounds.last === null) return null;
  if (bounds.first !== null && walk.entry === 0 && bounds.first < 1)
    return { entry: bounds.first, kind: "inserted", words: "This entry is older than the start of the log." };
  const through = hasGenuineHead(bounds, seals)
    ? Math.min(bounds.head?.entry ?? 0, bounds.last)
    : bounds.last;
  const readRows = createRowBatchReader(store, signal);
  // Batches end at anchors, to compare there. After the first problem, the rows are examined.
  const stops = [...anchored.keys()].sort((entryNumber, other) => entryNumber - other);
  while (walk.entry < through) {
    signal.throwIfAborted();
    while (stops[0] !== undefined && stops[0] <= walk.entry) stops.shift();
    const end = Math.min(through, stops[0] ?? through);
    // After an error, the loop below reads these rows again, and tells a bad row from a failed read.
    const lines = await store.readChainLines(walk.entry + 1, end, batchRows).catch(() => "");
    const { entry, hash, whole } = verifyChainLines(lines, walk, seals);
    const moved = entry > walk.entry;
    walk.entry = entry;
    walk.hash = hash;
    if (moved && (anchored.get(entry) ?? hash) !== hash) return createAnchorMismatchFinding(entry);
    if (!whole || !moved) break;
    await nextTurn();
  }
  for await (const batch of readRows(walk.entry + 1, through)) {
    for (const row of batch) {
      const expected = walk.entry + 1;
      if (!isIntact(row, expected, walk.hash, seals))
        return diagnoseBrokenEntry(
          row,
          { entry: expected, previousHash: walk.hash, lastEntry: bounds.last },
          readRows,
          seals,
        );
      walk.entry = expected;
      walk.hash = row[1] ?? "";
      if (anchored.size > 0 && (anchored.get(expected) ?? walk.hash) !== walk.hash)
        return createAnchorMismatchFinding(expected);
    }
  }
  return null;
}

/** Reads in batches, with pauses for other work. */
export function createRowBatchReader(store: AuditStore, signal: AbortSignal): RowBatchReader {
  return async function* rowsOf(first, through) {
    for (let next = first; next <= through;) {
      signal.throwIfAborted();
      const rows = await readBatchOrSingleRow(store, next, through);
      const last = rows.at(-1);
      if (last === undefined) return;
      yield rows;
      next = getEntryNumber(last) + 1;
      await nextTurn();
    }
  };
}

/** SQLite rejects a batch if a column contains bytes instead of text. The rows are read one by one then. */
async function readBatchOrSingleRow(store: AuditStore, first: number, through: number): Promise<StoredRow[]> {
  try {
    return await store.readChainRows(first, through, batchRows);
  } catch {
    return store.readChainRows(first, through, 1).catch((error: unknown) => {
      if (!isUndecodable(error)) throw error;
      return [[["unreadable", first], null, null] as const];
    });
  }
}

const hasGenuineHead = ({ head }: AuditBounds, seals: Seals) =>
  head !== null && head.seal === seals.head(head.entry, head.hash);

/** Compares the head, and later anchors, with the end of the chain. */
async function findBrokenChainEnd(
  { store, seals }: Deps,
  bounds: AuditBounds,
  walk: ChainLink,
  anchored: Map<number, string>,
): Promise<BrokenEntry | null> {
  const { head } = bounds;
  const last = Math.max(bounds.last ?? 0, walk.entry);
  if (head === null) return { entry: last, kind: "head", words: "The head of the chain is missing." };
  if (!hasGenuineHead(bounds, seals))
    return { entry: last, kind: "head", words: "The head of the chain was not signed with this log's key." };
  if (walk.entry < head.entry) {
    const words = `The log ends at entry ${walk.entry}, but its head is entry ${head.entry}. The latest entries were deleted.`;
    return { entry: walk.entry + 1, kind: "tail-cut", words };
  }
  if (head.entry < last) {
    const [next] = await store.readChainRows(head.entry + 1, last, 1);
    const genuine = next !== undefined && isIntact(next, head.entry + 1, walk.hash, seals);
    return genuine
      ? {
          entry: last,
          kind: "head",
          words: `The head was reset to entry ${head.entry}, which is older than the last entry.`,
        }
      : {
          entry: head.entry + 1,
          kind: "inserted",
          words: "This entry was inserted after the head of the chain.",
        };
  }
  if (head.hash !== walk.hash)
    return {
      entry: last,
      kind: "head",
      words: "The hash in the head of the chain doesn't match the last entry.",
    };
  const anchorAfterEnd = [...anchored.keys()].filter((entry) => entry > last).sort((a, b) => a - b)[0];
  if (anchorAfterEnd === undefined) return null;
  const words = `An anchor exists for entry ${anchorAfterEnd}, but the log ends at ${last}. The latest entries were deleted, or the database is an older copy.`;
  return { entry: anchorAfterEnd, kind: "anchor", words };
}
