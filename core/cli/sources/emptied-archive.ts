import { type Inspection, inspectArchive } from "#core/engine/archive/index.ts";
import { fewerLeast, isLargeFall } from "#core/inspect/changes/index.ts";
import { pluralize } from "#core/kernel/words.ts";
import type { ArchiveFile } from "../archive-file.ts";
import { UsageError } from "../exit.ts";
import { formatTime } from "../numbers.ts";
import { escapeForTerminal } from "../visible-text.ts";
import type { FolderArchive } from "./folder-archives.ts";

/** Nodes, instances and tokens come and go, so they don't count. */
const countStableRecords = ({ kv, counts }: Inspection): number =>
  kv.count + counts.configEntries + counts.aclPolicies + counts.serviceNames;

const formatArchiveChoice = ({ file, takenMs }: FolderArchive, records: number): string =>
  `  ${escapeForTerminal(file)} (${formatTime(takenMs)}, ${pluralize(records, "key or record", "keys and records")})`;

/**
 * Schedules and safety snapshots also save a datacenter after its accident. This compares the latest archive with the
 * last one before it that isn't nearly empty.
 * @param earlier newest first
 * @throws UsageError if most records are gone, because only the user knows whether that was intended.
 */
export async function assertNotEmptied(
  latest: FolderArchive & { inspection: Inspection },
  earlier: readonly FolderArchive[],
  open: (file: string) => Promise<ArchiveFile>,
): Promise<void> {
  const latestRecords = countStableRecords(latest.inspection);
  for (const earlierArchive of earlier) {
    // An earlier copy may need another recovery kit.
    const inspected = await open(earlierArchive.file)
      .then((archive) => inspectArchive(archive.open()))
      .catch(() => null);
    const earlierRecords = inspected?.report.ok ? countStableRecords(inspected.inspection) : 0;
    if (isLargeFall(earlierRecords, latestRecords))
      throw new UsageError(
        `The latest archive lacks most of an earlier archive's data, so it may be from after an accident. Use a file name instead of latest:\n${formatArchiveChoice(latest, latestRecords)}\n${formatArchiveChoice(earlierArchive, earlierRecords)}`,
      );
    if (earlierRecords >= fewerLeast) return;
  }
}
