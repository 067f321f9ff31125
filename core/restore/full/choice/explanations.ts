import type { LastingRecordCounts } from "#core/engine/archive/changes/index.ts";
import {
  isLossIntended,
  type LowerCountExplanation,
  type StoredLoss,
  type TimedCounts,
  toCountName,
} from "#core/inspect/changes/index.ts";
import { estimateRemovedByUndo, parseStoredPlanFacts } from "#core/restore/partial/index.ts";
import type { RestoreCandidate } from "./choose.ts";
import type { ChoiceStore } from "./store.ts";

/** What users have done in a datacenter that can explain its counts. */
export type CountChangingActions = {
  losses: readonly StoredLoss[];
  restores: Awaited<ReturnType<ChoiceStore["listRestores"]>>;
  partialRestores: Awaited<ReturnType<ChoiceStore["listPartialRestores"]>>;
};

/** @param history the datacenter's own snapshots */
export async function findCountChangeExplanations(
  { losses, restores, partialRestores }: CountChangingActions,
  history: readonly RestoreCandidate[],
  readRecordCounts: (snapshotId: string) => Promise<LastingRecordCounts | null>,
): Promise<{ explanations: LowerCountExplanation[]; refills: TimedCounts[] }> {
  const explanations = losses.filter(isLossIntended).flatMap(toLossExplanations);
  const refills: TimedCounts[] = [];
  const findSendTimeMs = (id: string | null) =>
    restores.find((restore) => restore.id === id)?.firstByteSentAt?.getTime() ?? 0;
  for (const { id, snapshotId, returnOf } of restores) {
    if (restores.some((later) => later.returnOf === id)) continue;
    // A restore discards the records written after its snapshot on purpose, and a rollback those of its restore. That
    // doesn't explain records that were deleted earlier.
    const fromMs = Math.max(
      history.find((candidate) => candidate.id === snapshotId)?.atMs ?? 0,
      findSendTimeMs(returnOf),
    );
    const counts = (await readRecordCounts(snapshotId)) ?? {};
    explanations.push({ fromMs, untilMs: findSendTimeMs(id), left: counts });
    refills.push({ atMs: findSendTimeMs(id), counts });
  }
  for (const row of partialRestores) {
    const appliedMs = row.appliedAt?.getTime() ?? 0;
    if (row.undoneAt !== null) {
      explanations.push({
        fromMs: appliedMs,
        untilMs: row.undoneAt.getTime(),
        removed: estimateRemovedByUndo(row),
      });
      continue;
    }
    const { counts, created } = parseStoredPlanFacts(row);
    const acl = created?.acl ?? 0;
    const config = created?.config ?? 0;
    refills.push({ atMs: appliedMs, counts: { keys: counts.create - acl - config, acl, config } });
    if (counts.delete > 0) {
      // A plan only deletes what its snapshot lacks.
      const least = (await readRecordCounts(row.snapshotId)) ?? {};
      explanations.push({
        untilMs: appliedMs,
        removed: { keys: counts.delete, config: counts.delete },
        least,
      });
    }
  }
  return { explanations, refills };
}

/** Marking a loss as intended only explains the records of that loss, not those of another open loss. */
function toLossExplanations({ parts, lostCounts, snapshotAt, grewAt }: StoredLoss): LowerCountExplanation[] {
  const left = Object.fromEntries(lostCounts.map((lost) => [lost.name, lost.left]));
  const removed: Record<string, number> = {};
  for (const { kind, count } of parts) removed[toCountName(kind)] = (removed[toCountName(kind)] ?? 0) + count;
  return [
    { untilMs: (snapshotAt ?? grewAt).getTime(), removed },
    { untilMs: grewAt.getTime(), left },
  ];
}
