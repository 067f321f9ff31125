// The rule that puts records back into their loss.
import type { TrackedLoss } from "../losses/loss.ts";
import {
  countMissingItems,
  findStillMissing,
  intersectMissing,
  type MissingRecordSet,
  mergeMissing,
  subtractMissing,
  toKeySet,
} from "../losses/missing.ts";
import type { Observation } from "./observation.ts";
import { selectDeletedRecords, selectWrittenRecords, showsRewrittenKeys } from "./own-writes.ts";

/**
 * Finds the records of a loss that had come back, and that are gone again or have got their other values again.
 *
 * They are lost again, unless this is an ordinary deletion: the base has them, and no undo or revert has removed them.
 * The comparison with the base judges that like any other. After a full restore, the base is the restored snapshot, so it
 * has nothing that the restore has removed.
 *
 * @param otherLosses they keep the records that they have, also if they were marked as intended
 * @returns `deleted`: the records that are gone, and no longer belong to this loss
 */
export async function findRemovedAgain(
  missing: MissingRecordSet,
  otherLosses: readonly TrackedLoss[],
  { inventory, baseInventory, base, restore, partial, deleted }: Observation,
): Promise<{ lostAgain: MissingRecordSet; deleted: MissingRecordSet }> {
  const back = mergeMissing(missing.back);
  const { seen: gone } = await findStillMissing(back, inventory);
  const undone = selectWrittenRecords(back, partial.undone);
  const isReverted = restore !== null && showsRewrittenKeys(missing, base?.takenAt ?? null);
  // While some keys still have other values, every new snapshot shows them, and a revert of the rest is ordinary work.
  const rewritten = partial.restores
    .filter(({ takenAt }) => !missing.rewrittenKeys?.length && showsRewrittenKeys(missing, takenAt))
    .map((written) => selectWrittenRecords(back, written));
  const overwrittenKeys = isReverted ? back.keys : mergeMissing(undone, ...rewritten).keys;
  const overwritten = intersectMissing(back, toKeySet(overwrittenKeys));
  if (countMissingItems(gone) + countMissingItems(overwritten) === 0)
    return { lostAgain: gone, deleted: gone };

  const notInBase = baseInventory === null ? gone : (await findStillMissing(gone, baseInventory)).seen;
  const claimed = mergeMissing(...otherLosses.map((loss) => loss.missing));
  const lostAgain = subtractMissing(
    mergeMissing(
      intersectMissing(gone, mergeMissing(notInBase, undone, selectDeletedRecords(gone, deleted))),
      subtractMissing(overwritten, gone),
    ),
    claimed,
  );
  return { lostAgain, deleted: subtractMissing(gone, lostAgain) };
}

/** Whether a full restore has gone back to a time at which an ended loss was open. */
export const isRestoredIntoLoss = (
  { snapshotAt, endedAt }: TrackedLoss,
  { restore, base }: Observation,
): boolean =>
  restore !== null && base !== null && base.takenAt > (snapshotAt ?? 0) && base.takenAt < (endedAt ?? 0);
