import { z } from "zod";
import { lossKinds } from "#core/inspect/changes/names.ts";
import { runComparison } from "#core/inspect/comparisons/index.ts";
import { toAppError } from "#core/kernel/errors.ts";
import { sentence } from "#core/kernel/sentence.ts";
import { storedJson } from "#core/kernel/stored-json.ts";
import type { RemovedRecords } from "../contract.ts";
import { isEmpty } from "../preflight/empty-target.ts";
import { describeReplaced, replacedIn } from "../preflight/replaced-counts.ts";
import type { RestoreRecord } from "../store.ts";
import type { Restoring, RunDeps } from "./deps.ts";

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
export async function countRemoved(
  { store, snapshots, checks }: Pick<RunDeps, "store" | "snapshots" | "checks">,
  { row, job, steps }: Restoring,
): Promise<void> {
  if (row.safetySnapshotId === null) return;
  try {
    const sides = [
      await snapshots.stored(row.safetySnapshotId),
      await snapshots.stored(row.snapshotId),
    ] as const;
    const id = `removed-${row.id}`;
    const work = { id, sides, primary: null, results: checks, signal: job.signal, onBytes: () => undefined };
    const { summary } = await runComparison(work).finally(() => checks.remove(id));
    const replaced = replacedIn(summary.kinds);
    const { safetyOutline } = job.progress;
    const wasEmpty = safetyOutline !== undefined && isEmpty(safetyOutline);
    const verdict = stored.read((await store.find(row.id))?.verdictJson ?? "");
    await store.update(row.id, { verdictJson: JSON.stringify({ ...verdict, replaced, wasEmpty }) });
  } catch (error) {
    job.signal.throwIfAborted();
    await steps.log(`Could not count the removed records: ${sentence(toAppError(error).userMessage)}`);
  }
}

/** null: they weren't counted. */
export function removedOf({ verdictJson }: Pick<RestoreRecord, "verdictJson">): RemovedRecords | null {
  const { replaced, wasEmpty = false } = stored.readOr(verdictJson, {});
  return replaced === undefined ? null : { ...describeReplaced(replaced), wasEmpty };
}
