import { readFile } from "node:fs/promises";
import path from "node:path";
import { nullIfMissing } from "#core/kernel/files/missing-file.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { BrokenEntry } from "../contract.ts";
import { formatSegmentFileName, hashSegmentBytes, readAuditArchive } from "../outside/archive-file.ts";
import type { FolderFiles } from "../outside/folder-files.ts";
import type { AuditBounds, AuditStore, SegmentRow } from "../store.ts";
import {
  type ChainLink,
  computeChainHash,
  getEntryNumber,
  type Seals,
  type StoredRow,
  toCanonicalText,
} from "./canonical.ts";

/** The archive files in this folder, by their first entry, and how many only other hosts have. */
export type ArchiveFileCounts = { here: number[]; elsewhere: number };

/** Records a failed read. The check goes on, so that it still finds a break elsewhere. */
export type NoteUnread = (what: string, error: unknown) => null;

export type ChainDeps = {
  store: AuditStore;
  seals: Seals;
  clock: Clock;
  /** The folder of the archive files and of Snapkeep's own anchors. */
  folder: string;
  folderFiles: FolderFiles;
};
type Context = {
  walk: ChainLink;
  bounds: AuditBounds;
  anchored: Map<number, string>;
  archives: ArchiveFileCounts;
  noteUnread: NoteUnread;
};

/** The seal covers the hash of the file, so the rows of an unchanged file needn't be checked. */
export async function checkSegment(
  { store, seals, folder, folderFiles }: Omit<ChainDeps, "clock">,
  segment: SegmentRow,
  { walk, bounds, anchored, archives, noteUnread }: Context,
): Promise<BrokenEntry | null> {
  const { firstEntry: entry, lastEntry, file } = segment;
  const createArchiveFinding = (words: string): BrokenEntry => ({ entry, kind: "archive", words });
  if (segment.seal !== seals.segment(segment))
    return createArchiveFinding(`The record of ${file} was not signed with this log's key.`);
  if (entry !== walk.entry + 1 || segment.previousHash !== walk.hash)
    return {
      ...createArchiveFinding(`The record of an archive file before ${file} is missing.`),
      entry: walk.entry + 1,
    };
  // The seal doesn't cover the name, and a changed record must not make this read other files.
  if (file !== formatSegmentFileName(entry, lastEntry))
    return createArchiveFinding(`The record of entry ${entry} refers to the wrong file.`);
  const filePath = path.join(folder, file);
  const [read] = await Promise.allSettled([readFile(filePath).catch(nullIfMissing)]);
  const bytes = read.status === "fulfilled" ? read.value : null;
  // An interrupted archiving leaves rows that are also in the file. Other rows were inserted.
  const leftoverRows =
    bounds.first !== null && bounds.first <= lastEntry
      ? await store.readChainRows(Number.MIN_SAFE_INTEGER, lastEntry, lastEntry - entry + 2)
      : [];
  if (bytes === null) {
    if (!(await folderFiles.hadArchive(entry))) archives.elsewhere += 1;
    else if (read.status === "rejected") noteUnread(`The archive file ${file}`, read.reason);
    else return createArchiveFinding(`The archive file ${file} is missing.`);
    return toInsertedFinding(findFirstUnlinkedRow(leftoverRows, segment, seals));
  }
  archives.here.push(entry);
  if (hashSegmentBytes(bytes) !== segment.fileSha256)
    return createArchiveFinding(`The archive file ${file} was changed.`);
  const anchoredEntries = [...anchored.keys()].filter(
    (anchoredEntry) => anchoredEntry >= entry && anchoredEntry <= lastEntry,
  );
  if (anchoredEntries.length === 0 && leftoverRows.length === 0) return null;
  const { rows } = await readAuditArchive(filePath);
  const mismatchedEntry = anchoredEntries
    .sort((a, b) => a - b)
    .find((anchoredEntry) => rows[anchoredEntry - entry]?.[1] !== anchored.get(anchoredEntry));
  if (mismatchedEntry !== undefined) return createAnchorMismatchFinding(mismatchedEntry);
  return toInsertedFinding(leftoverRows.find((row) => !isSame(row, rows[getEntryNumber(row) - entry])));
}

const toInsertedFinding = (row: StoredRow | undefined): BrokenEntry | null =>
  row === undefined
    ? null
    : {
        entry: getEntryNumber(row),
        kind: "inserted",
        words: "This entry was archived, but the log contains a different one.",
      };

/** Without the archive file, only the seals of the rows and the links between them can be checked. */
function findFirstUnlinkedRow(
  rows: readonly StoredRow[],
  segment: SegmentRow,
  seals: Seals,
): StoredRow | undefined {
  let before: ChainLink = { entry: segment.firstEntry - 1, hash: segment.previousHash };
  return rows.find((row) => {
    const [fields, hash, seal] = row;
    const entry = getEntryNumber(row);
    const isSealed = hash !== null && seal === seals.row(entry, hash);
    const isLinked =
      entry !== before.entry + 1 || hash === computeChainHash(before.hash, toCanonicalText(fields));
    before = { entry, hash: hash ?? "" };
    return !isSealed || !isLinked;
  });
}

const isSame = (row: StoredRow, other: StoredRow | undefined) =>
  other !== undefined && row[1] === other[1] && toCanonicalText(row[0]) === toCanonicalText(other[0]);

export const createAnchorMismatchFinding = (entry: number): BrokenEntry => ({
  entry,
  kind: "anchor",
  words: "The hash of this entry doesn't match its anchor.",
});
