import { readFile } from "node:fs/promises";
import path from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { mapWithEventLoopBreaks } from "#core/engine/db/index.ts";
import { AppError, createConflictError } from "#core/kernel/errors.ts";
import { makePrivateFolder } from "#core/kernel/files/owner.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { getAuditColumn, type Seals, type StoredRow, toCanonicalText } from "../chain/canonical.ts";
import type { ChainDeps } from "../chain/segment-check.ts";
import { createRowBatchReader } from "../chain/verify.ts";
import { type ArchiveReport, type AuditSegment, firstPreviousHash, segmentEntries } from "../contract.ts";
import { storedTimeToIso, toStoredTime } from "../reading/rows.ts";
import type { SegmentRow } from "../store.ts";
import {
  checkAuditArchive,
  findFirstChangedEntry,
  formatSegmentFileName,
  hashSegmentBytes,
  readAuditArchive,
  writeAuditArchive,
} from "./archive-file.ts";

/** Small enough not to delay other writes. */
const removeBatch = 200;

type Deps = ChainDeps & {
  /** The last entry that every receiver has. Later ones must stay in the database. */
  readLastSentEntry: () => Promise<number>;
  signal: AbortSignal;
  entriesPerSegment?: number;
};

/**
 * Moves complete old segments to files. The file is written, read back and verified before its record is created, and
 * only then the database allows deleting the rows. So every entry is always in at least one place. After a crash or
 * a stop, the next run finishes the work: it writes a file without a record again and deletes rows that are also in a file.
 */
export function createSegments(deps: Deps) {
  const { store, seals, clock, folder, folderFiles, signal } = deps;
  const size = deps.entriesPerSegment ?? segmentEntries;

  async function deleteRowsOfVerifiedArchives(segments: readonly SegmentRow[]): Promise<number> {
    let removed = 0;
    const { first } = await store.readBounds();
    for (const { firstEntry, lastEntry, fileSha256 } of segments) {
      if (first === null || first > lastEntry) continue;
      // The file can be damaged, or on another host that is gone. Then these rows are all that is left.
      const bytes = await readFile(path.join(folder, formatSegmentFileName(firstEntry, lastEntry))).catch(
        () => null,
      );
      if (bytes === null || hashSegmentBytes(bytes) !== fileSha256) continue;
      for (let from = firstEntry; from <= lastEntry; from += removeBatch) {
        signal.throwIfAborted();
        removed += await store.removeEntries(from, Math.min(from + removeBatch - 1, lastEntry));
        await nextTurn();
      }
    }
    return removed;
  }

  async function archiveNextSegment(
    before: SegmentRow | undefined,
    cutoff: string,
  ): Promise<SegmentRow | null> {
    const firstEntry = (before?.lastEntry ?? 0) + 1;
    const lastEntry = firstEntry + size - 1;
    // The last row is usually too recent, so the others needn't be read.
    const [end] = await store.readChainRows(lastEntry, lastEntry, 1);
    if (end === undefined || getRowTime(end) >= cutoff || lastEntry > (await deps.readLastSentEntry()))
      return null;
    const rows: StoredRow[] = [];
    for await (const batch of createRowBatchReader(store, signal)(firstEntry, lastEntry)) rows.push(...batch);
    const previousHash = before?.lastHash ?? firstPreviousHash;
    const changed = await findFirstChangedEntry(rows, { firstEntry, previousHash }, seals);
    // A broken segment isn't archived, so that it can be examined.
    if (changed !== null)
      throw createConflictError(
        `Entry ${changed} was changed. Nothing is archived until you verify the log.`,
      );
    const lastHash = rows.at(-1)?.[1] ?? previousHash;
    const times = rows.map(getRowTime).sort();
    const firstAt = times[0] ?? "";
    const lastAt = times.at(-1) ?? "";
    if (rows.length !== size || lastAt >= cutoff) return null;
    const facts = { firstEntry, lastEntry, previousHash, lastHash };
    const file = formatSegmentFileName(firstEntry, lastEntry);
    const written = await writeAuditArchive(path.join(folder, file), rows, facts, seals);
    await verifyWrittenFile(path.join(folder, file), rows, written.fileSha256, seals);
    const seal = seals.segment({ ...facts, fileSha256: written.fileSha256 });
    const archivedAt = toStoredTime(new Date(clock.nowMs()));
    const segment = { ...facts, firstAt, lastAt, seal, file, ...written, archivedAt };
    await store.putSegment(segment);
    await folderFiles.noteArchives([firstEntry]);
    return segment;
  }

  return {
    list: async (): Promise<AuditSegment[]> => (await store.listSegments()).map(toSegment),

    /** @throws AppError `conflict` if the chain is broken in the segment. */
    async archiveAndDeleteOldEntries(keepDays: number): Promise<ArchiveReport> {
      await makePrivateFolder(folder);
      const cutoff = toStoredTime(new Date(clock.nowMs() - keepDays * dayMs));
      const segments = (await store.listSegments()).filter((segment) => segment.archivedAt !== null);
      let removed = await deleteRowsOfVerifiedArchives(segments);
      const archived: SegmentRow[] = [];
      for (;;) {
        const segment = await archiveNextSegment(archived.at(-1) ?? segments.at(-1), cutoff);
        if (segment === null) break;
        archived.push(segment);
        removed += await deleteRowsOfVerifiedArchives([segment]);
      }
      const last = archived.at(-1) ?? segments.at(-1);
      return {
        archived: archived.map(toSegment),
        removedEntries: removed,
        archivedThrough: last?.lastEntry ?? null,
      };
    },
  };
}

const getRowTime = ([fields]: StoredRow) => String(getAuditColumn(fields, "at"));

async function verifyWrittenFile(
  file: string,
  rows: readonly StoredRow[],
  fileSha256: string,
  seals: Seals,
): Promise<void> {
  const read = await readAuditArchive(file);
  const isSame = ([fields]: StoredRow, index: number) =>
    toCanonicalText(fields) === toCanonicalText(rows[index]?.[0] ?? []);
  const isIdentical =
    read.fileSha256 === fileSha256 &&
    read.rows.length === rows.length &&
    (await checkAuditArchive(read.header, read.rows, seals)).ok &&
    (await mapWithEventLoopBreaks(read.rows, isSame)).every(Boolean);
  if (!isIdentical)
    throw new AppError(
      "storage_failed",
      `Could not verify the new archive file ${path.basename(file)}. No entries were removed from the log.`,
    );
}

const toSegment = ({ previousHash: _, seal: _seal, ...row }: SegmentRow): AuditSegment => ({
  ...row,
  firstAt: storedTimeToIso(row.firstAt),
  lastAt: storedTimeToIso(row.lastAt),
  archivedAt: row.archivedAt && storedTimeToIso(row.archivedAt),
});
