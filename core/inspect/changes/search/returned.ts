import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { countLostRecordsPresent } from "../losses/count-lost-records.ts";
import { createSnapshotInventory, type IndexDeps, openIndexWithRetry } from "../losses/inventory.ts";
import { getLargestLossParts, type StoredLoss } from "../losses/loss.ts";
import { findAbsentWithinLoss } from "./find-absent.ts";

export type LossOutline = Pick<
  StoredLoss,
  "snapshotId" | "missingInId" | "parts" | "originalParts" | "lostCounts"
>;

/** Whether one snapshot lacks records of a loss that a later one has again. false if an index can't be read. */
export async function hasReturnedRecords(
  deps: IndexDeps,
  loss: LossOutline,
  lackingId: string,
  later: ContentsIndex | null,
): Promise<boolean> {
  const complete = await openIndexWithRetry(deps, loss.snapshotId);
  const lacking = await openIndexWithRetry(deps, lackingId);
  if (complete === null || lacking === null || later === null) return false;
  const inventory = createSnapshotInventory(lacking);
  const lost = await findAbsentWithinLoss({ ...loss, parts: getLargestLossParts(loss) }, complete, {
    inventory,
  });
  return (await countLostRecordsPresent(createSnapshotInventory(later), lost)).length > 0;
}
