import { z } from "zod";
import { lossKinds, lossWords } from "#core/inspect/changes/names.ts";
import { runComparison } from "#core/inspect/comparisons/index.ts";
import { toAppError } from "#core/kernel/errors.ts";
import { sentence } from "#core/kernel/sentence.ts";
import { storedJson } from "#core/kernel/stored-json.ts";
import type { RemovedRecords } from "../contract.ts";
import { isEmpty } from "../preflight/empty-target.ts";
import type { RestoreRecord } from "../store.ts";
import type { Restoring, RunDeps } from "./deps.ts";

/** Agents register their nodes and services again, and the next steps name the workloads that don't. */
const countedKinds = lossKinds.filter((kind) => kind !== "node" && kind !== "service");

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
    const replaced = summary.kinds
      .filter(({ kind }) => countedKinds.some((counted) => counted === kind))
      .map(({ kind, removed, changed }) => ({ kind, removed, changed }));
    const { safetyOutline } = job.progress;
    const wasEmpty = safetyOutline !== undefined && isEmpty(safetyOutline);
    const verdict = stored.read((await store.find(row.id))?.verdictJson ?? "");
    await store.update(row.id, { verdictJson: JSON.stringify({ ...verdict, replaced, wasEmpty }) });
  } catch (error) {
    job.signal.throwIfAborted();
    await steps.log(`Could not count the removed records: ${sentence(toAppError(error).userMessage)}`);
  }
}

/** null: they weren't counted. The text has no names, so notification channels can get it. */
export function removedOf({ verdictJson }: Pick<RestoreRecord, "verdictJson">): RemovedRecords | null {
  const { replaced, wasEmpty = false } = stored.readOr(verdictJson, {});
  if (replaced === undefined) return null;
  const total = (how: "removed" | "changed") => ({
    count: replaced.reduce((sum, one) => sum + one[how], 0),
    words: lossWords(replaced.map((one) => ({ kind: one.kind, count: one[how] }))),
  });
  const [removed, changed] = [total("removed"), total("changed")];
  const reverted = changed.count === 0 ? "" : `, and reverted ${changed.words}`;
  const text = `The restore removed ${removed.words || "no keys, ACL records or config entries"}${reverted}.`;
  return { count: removed.count, reverted: changed.count, wasEmpty, text };
}
