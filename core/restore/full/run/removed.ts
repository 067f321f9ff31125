import { z } from "zod";
import type { StoredArchive } from "#core/backup/snapshots/index.ts";
import { countRecordChanges } from "#core/engine/archive/changes/index.ts";
import { runArchiveJobInThread } from "#core/engine/archive/thread/index.ts";
import { lossKinds } from "#core/inspect/changes/names.ts";
import { isCopyOrigin } from "#core/inspect/origin/names.ts";
import { AppError, toAppError } from "#core/kernel/errors.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { RemovedRecords } from "../contract.ts";
import { isEmptyDatacenter } from "../preflight/empty-target.ts";
import {
  describeReplacedRecords,
  replacedCountKinds,
  toReplacedCounts,
} from "../preflight/replaced-counts.ts";
import type { RestoreRecord } from "../store.ts";
import { parseRestoreOrigin } from "../stored-origin.ts";
import type { RestoreRunDeps, RunningRestore } from "./deps.ts";

type Deps = Pick<RestoreRunDeps, "snapshots" | "contents">;
type Sides = readonly [StoredArchive, StoredArchive];

const stored = defineStoredJson(
  "the comparison after a restore",
  z.object({
    wasEmpty: z.boolean().optional(),
    replaced: z
      .array(
        z.object({
          kind: z.enum(lossKinds),
          removed: z.number(),
          changed: z.number(),
          added: z.number().optional(),
        }),
      )
      .optional(),
  }),
);

/** The fields that a successful restore saves with its verdict. Without them, the numbers are unknown. */
export type StoredRemovedCounts = ReturnType<typeof stored.read>;

/**
 * Counts what the restore has removed if it was successful. The preflight can't know that, because applications keep
 * writing. A failure only shows in the restore's log.
 */
export async function countRecordsRemovedByRestore(
  deps: Deps,
  { row, job, steps }: RunningRestore,
): Promise<StoredRemovedCounts> {
  const { snapshots } = deps;
  if (row.safetySnapshotId === null) return {};
  try {
    const sides = [
      await snapshots.findStoredArchive(row.safetySnapshotId),
      await snapshots.findStoredArchive(row.snapshotId),
    ] as const;
    const { safetyOutline } = job.progress;
    const wasEmpty = safetyOutline !== undefined && isEmptyDatacenter(safetyOutline);
    const kinds = await (wasEmpty ? countInIndexes(deps, sides) : countInArchives(sides, job.signal));
    return { replaced: toReplacedCounts(kinds), wasEmpty };
  } catch (error) {
    job.signal.throwIfAborted();
    await steps.log(`Could not count the removed records: ${ensureFullStop(toAppError(error).userMessage)}`);
    return {};
  }
}

async function countInArchives([safety, restored]: Sides, signal: AbortSignal) {
  const { result } = await runArchiveJobInThread(
    { kind: "compare", withoutCatalog: true },
    [() => safety.store.open(safety.id), () => restored.store.open(restored.id)],
    { signal },
  );
  if (result.summary !== null) return result.summary.kinds;
  const damage = result.reports.find(({ ok }) => !ok)?.findings[0]?.text;
  throw new AppError("archive_invalid", damage ?? "The snapshot's keys aren't in order.");
}

/** An empty datacenter has no keys, whose values only the archives have. */
async function countInIndexes({ contents }: Deps, [safety, restored]: Sides) {
  const before = await contents.loadIndex(safety);
  const after = await contents.loadIndex(restored);
  const kinds = replacedCountKinds.filter((kind) => before.count(kind) > 0);
  return Promise.all(
    kinds.map(async (kind) => {
      // Most added records are of other types, so a count of them would be too low.
      const { removed, changed } = await countRecordChanges(kind, before, after);
      return { kind, removed, changed };
    }),
  );
}

/** null: they weren't counted. */
export function summarizeRemovedRecords(
  row: Pick<
    RestoreRecord,
    "verdictJson" | "returnOf" | "originJson" | "consulStatus" | "firstByteSentAt" | "checkedAt"
  >,
): RemovedRecords | null {
  const { replaced, wasEmpty = false } = stored.readOr(row.verdictJson, {});
  const action = isCopyOrigin(parseRestoreOrigin(row))
    ? "copy"
    : row.returnOf === null
      ? "restore"
      : "rollback";
  const { consulStatus, firstByteSentAt, checkedAt } = row;
  const latePeriod =
    consulStatus !== 200 && firstByteSentAt && checkedAt
      ? ([firstByteSentAt, checkedAt] as const)
      : undefined;
  return replaced === undefined
    ? null
    : { ...describeReplacedRecords(replaced, action, latePeriod), wasEmpty };
}
