import { createSnapshotInventory } from "../losses/inventory.ts";
import { getLargestLossParts, isNoticeOrSmaller, type TrackedLoss } from "../losses/loss.ts";
import {
  countMissingItems,
  findStillMissing,
  type MissingRecordSet,
  markAllAsExpectedDeletions,
  mergeMissing,
  subtractMissing,
} from "../losses/missing.ts";
import type { Observation } from "./observation.ts";
import { findLostBetweenIndexes } from "./returned.ts";

/**
 * The records of a loss that had come back, and that a full restore has removed again. No new loss has them, because
 * the restored snapshot lacks them, too. null: there are none, or an index can't be read.
 */
export async function findRemovedAgain(
  loss: TrackedLoss,
  observation: Observation,
): Promise<MissingRecordSet | null> {
  const { restore, base, previousId, inventory, watchedFolders, open } = observation;
  const hasShrunk = loss.endedAt !== null || getLargestLossParts(loss) !== loss.parts;
  if (restore === null || base === null || loss.markedBy !== null || !hasShrunk) return null;
  const complete = await open(loss.snapshotId);
  const previous = await open(previousId);
  if (complete === null || previous === null) return null;
  // Its first snapshot tells its records from those that the same folder lost later, but retention doesn't keep it.
  const lost = await findLostBetweenIndexes(
    loss,
    complete,
    (await open(loss.missingInId)) ?? base.index,
    watchedFolders,
  );
  const { seen: notRestored } = await findStillMissing(lost, createSnapshotInventory(base.index));
  const { seen: absentBefore } = await findStillMissing(notRestored, createSnapshotInventory(previous));
  const { seen: absent } = await findStillMissing(notRestored, inventory);
  const knownMissing = [loss.missing, loss.missing?.back].filter((records) => records != null);
  const removed = subtractMissing(absent, mergeMissing([absentBefore, ...knownMissing]));
  if (countMissingItems(removed) === 0) return null;
  return isNoticeOrSmaller(loss.level) ? markAllAsExpectedDeletions(removed) : removed;
}
