import { compareArchives } from "#core/engine/archive/compare/index.ts";
import {
  describeReplacedRecords,
  type RemovedCounts,
  toReplacedCounts,
} from "#core/restore/full/preflight/index.ts";
import type { ArchiveFile } from "../sources/archive-file.ts";
import { openFileStream } from "./scratch-file.ts";

/** Counts what the safety snapshot has and the restored file lacks. null: unknown, which doesn't change the outcome. */
export async function countRemovedSinceSafetyFile(
  safetyFile: string | null,
  archive: ArchiveFile,
  unconfirmedSince: Date | null,
): Promise<RemovedCounts | null> {
  if (safetyFile === null) return null;
  const comparison = await compareArchives(
    () => openFileStream(safetyFile),
    () => archive.open(),
    { withoutCatalog: true },
  ).catch(() => null);
  if (!comparison?.summary) return null;
  const latePeriod = unconfirmedSince === null ? undefined : ([unconfirmedSince, new Date()] as const);
  return describeReplacedRecords(toReplacedCounts(comparison.summary.kinds), "restore", latePeriod);
}
