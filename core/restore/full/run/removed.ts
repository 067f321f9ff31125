import { z } from "zod";
import type { StoredArchive } from "#core/backup/snapshots/index.ts";
import { compareRecords } from "#core/engine/archive/changes/index.ts";
import { lossKinds } from "#core/inspect/changes/names.ts";
import { runComparison } from "#core/inspect/comparisons/index.ts";
import { toAppError } from "#core/kernel/errors.ts";
import { sentence } from "#core/kernel/sentence.ts";
import { storedJson } from "#core/kernel/stored-json.ts";
import type { RemovedRecords } from "../contract.ts";
import { isEmpty } from "../preflight/empty-target.ts";
import { countedKinds, describeReplaced, replacedIn } from "../preflight/replaced-counts.ts";
import type { RestoreRecord } from "../store.ts";
import type { Restoring, RunDeps } from "./deps.ts";

type Deps = Pick<RunDeps, "store" | "snapshots" | "contents" | "checks">;
type Sides = readonly [StoredArchive, StoredArchive];

const stored = storedJson(
  "the comparison after a restore",
  z.looseObject({
    wasEmpty: z.boolean().optional(),
    replaced: z
      .array(z.object({ kind: z.enum(lossKinds), removed: z.number(), changed: z.number() }))
      .optional(),
  }),
);

/**
 * Counts what a successful restore has removed, and saves that with its verdict. The preflight can't know it, because
 * applications keep writing. If this fails, the numbers are unknown, and the result stands.
 */
export async function countRemoved(deps: Deps, { row, job, steps }: Restoring): Promise<void> {
  const { store, snapshots } = deps;
  if (row.safetySnapshotId === null) return;
  try {
    const sides = [
      await snapshots.stored(row.safetySnapshotId),
      await snapshots.stored(row.snapshotId),
    ] as const;
    const { safetyOutline } = job.progress;
    const wasEmpty = safetyOutline !== undefined && isEmpty(safetyOutline);
    const replaced = replacedIn(
      await (wasEmpty
        ? countInIndexes(deps, sides)
        : countInArchives(deps, sides, `removed-${row.id}`, job.signal)),
    );
    const verdict = stored.read((await store.find(row.id))?.verdictJson ?? "");
    await store.update(row.id, { verdictJson: JSON.stringify({ ...verdict, replaced, wasEmpty }) });
  } catch (error) {
    job.signal.throwIfAborted();
    await steps.log(`Could not count the removed records: ${sentence(toAppError(error).userMessage)}`);
  }
}

async function countInArchives({ checks }: Deps, sides: Sides, id: string, signal: AbortSignal) {
  const work = { id, sides, primary: null, results: checks, signal };
  return (await runComparison(work).finally(() => checks.remove(id))).summary.kinds;
}

/** An empty datacenter has no keys, whose values only the archives have. */
async function countInIndexes({ contents }: Deps, [safety, restored]: Sides) {
  const [before, after] = [await contents.indexOf(safety), await contents.indexOf(restored)];
  const kinds = countedKinds.filter((kind) => before.count(kind) > 0);
  return Promise.all(kinds.map(async (kind) => ({ kind, ...(await compareRecords(kind, before, after)) })));
}

/** null: they weren't counted. */
export function removedOf(row: Pick<RestoreRecord, "verdictJson" | "returnOf">): RemovedRecords | null {
  const { replaced, wasEmpty = false } = stored.readOr(row.verdictJson, {});
  const action = row.returnOf === null ? "restore" : "rollback";
  return replaced === undefined ? null : { ...describeReplaced(replaced, action), wasEmpty };
}
