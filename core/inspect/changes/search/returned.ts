import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { countLostRecordsPresent } from "../losses/count-lost-records.ts";
import {
  createSnapshotInventory,
  type DatacenterInventory,
  type IndexDeps,
  openIndexWithRetry,
} from "../losses/inventory.ts";
import { getLargestLossParts, type StoredLoss } from "../losses/loss.ts";
import type { MissingRecordSet } from "../losses/missing.ts";
import { findAbsentKeysAndRecords, findAbsentWithinLoss } from "./find-absent.ts";

export type LossOutline = Pick<
  StoredLoss,
  "snapshotId" | "missingInId" | "parts" | "originalParts" | "lostCounts"
>;

/** The records of a loss that a later state lacks, as its snapshot's index and its parts show them. */
export async function findLostSinceIndex(
  loss: LossOutline,
  complete: ContentsIndex,
  inventory: DatacenterInventory,
  watchedFolders: readonly string[],
): Promise<MissingRecordSet> {
  const absent = await findAbsentKeysAndRecords(complete, {
    inventory,
    primary: null,
    deleted: null,
  });
  return findAbsentWithinLoss(absent, { ...loss, parts: getLargestLossParts(loss) }, watchedFolders);
}

/** Whether one snapshot lacks records of a loss that a later one has again. false if an index can't be read. */
export async function hasReturnedRecords(
  deps: IndexDeps,
  loss: LossOutline,
  lackingId: string,
  later: ContentsIndex | null,
): Promise<boolean> {
  const complete = loss.snapshotId === null ? null : await openIndexWithRetry(deps, loss.snapshotId);
  const lacking = await openIndexWithRetry(deps, lackingId);
  if (complete === null || lacking === null || later === null) return false;
  const lost = await findLostSinceIndex(loss, complete, createSnapshotInventory(lacking), []);
  return (await countLostRecordsPresent(createSnapshotInventory(later), lost)).length > 0;
}
