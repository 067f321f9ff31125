import { snapshotInventory } from "../losses/inventory.ts";
import { type Followed, isNotice, originalPartsOf } from "../losses/loss.ts";
import { allExcused, type Missing, sizeOf, stillMissing, together, without } from "../losses/missing.ts";
import type { Observation } from "./observation.ts";
import { findLostIn } from "./returned.ts";

/**
 * The records of a loss that had come back, and that a full restore has removed again. No new loss has them, because
 * the restored snapshot lacks them, too. null: there are none, or an index can't be read.
 */
export async function findRemovedAgain(loss: Followed, observation: Observation): Promise<Missing | null> {
  const { restore, base, previousId, inventory, watchedFolders, open } = observation;
  const hasShrunk = loss.endedAt !== null || originalPartsOf(loss) !== loss.parts;
  if (restore === null || base === null || loss.markedBy !== null || !hasShrunk) return null;
  const [complete, previous] = [await open(loss.snapshotId), await open(previousId)];
  if (complete === null || previous === null) return null;
  // Its first snapshot tells its records from those that the same folder lost later, but retention doesn't keep it.
  const lost = await findLostIn(loss, complete, (await open(loss.missingInId)) ?? base.index, watchedFolders);
  const { seen: notRestored } = await stillMissing(lost, snapshotInventory(base.index));
  const { seen: absentBefore } = await stillMissing(notRestored, snapshotInventory(previous));
  const { seen: absent } = await stillMissing(notRestored, inventory);
  const known = [loss.missing, loss.missing?.back].flatMap((records) => records ?? []);
  const removed = without(absent, together([absentBefore, ...known]));
  if (sizeOf(removed) === 0) return null;
  return isNotice(loss.level) ? allExcused(removed) : removed;
}
