import { type IndexDeps, openIndex, snapshotInventory } from "../losses/inventory.ts";
import { originalPartsOf, type StoredLoss } from "../losses/loss.ts";
import { lostRecordsIn } from "../losses/records-in.ts";
import { absentWithin, findAbsent } from "./find-absent.ts";

export type LossOutline = Pick<
  StoredLoss,
  "snapshotId" | "missingInId" | "parts" | "originalParts" | "lostCounts"
>;

/**
 * Whether one snapshot lacks records of a loss that a later one has again. It reads them from the indexes, because a loss
 * forgets the names of the records that are back. false if an index can't be read.
 */
export async function hasReturnedRecords(
  deps: IndexDeps,
  loss: LossOutline,
  lackingId: string,
  laterId: string,
): Promise<boolean> {
  const complete = loss.snapshotId === null ? null : await openIndex(deps, loss.snapshotId);
  const [lacking, later] = [await openIndex(deps, lackingId), await openIndex(deps, laterId)];
  if (complete === null || lacking === null || later === null) return false;
  const absent = await findAbsent(complete, {
    inventory: snapshotInventory(lacking),
    primary: null,
    deleted: null,
  });
  const lost = await absentWithin(absent, { ...loss, parts: originalPartsOf(loss) }, []);
  return (await lostRecordsIn(snapshotInventory(later), lost)).length > 0;
}
