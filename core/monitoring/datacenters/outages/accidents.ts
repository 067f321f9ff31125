// A snapshot shows an accident if it is depleted or has lost all keys, or if going back has returned records of a loss that it shows.
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import {
  hasReturnedRecords,
  type IndexDeps,
  type LossOutline,
  openIndexWithRetry,
} from "#core/inspect/changes/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { compareRaftHistories } from "./compare-snapshots.ts";
import { type DepletedSnapshotDeps, findLastCompleteSnapshotId, isRefilled } from "./depleted-snapshots.ts";
import type { TakenSnapshot } from "./history-store.ts";
import { pickNewerStaleSnapshot } from "./survivors.ts";

export type AccidentDeps = IndexDeps &
  DepletedSnapshotDeps & {
    /** The warning and critical losses that nobody has marked as intended, and that hadn't ended before this time. */
    lossesSince: (at: Date, dc: Datacenter) => Promise<readonly LossOutline[]>;
  };
type LaterSnapshot = TakenSnapshot & { isDepleted: boolean };

/** The snapshot from before the latest loss that this one shows, and whose records have returned in the later data. */
async function findSnapshotBeforeLoss(
  deps: AccidentDeps,
  dc: Datacenter,
  snapshot: TakenSnapshot,
  later: ContentsIndex | null,
): Promise<TakenSnapshot | undefined> {
  let latest: TakenSnapshot | undefined;
  for (const loss of await deps.lossesSince(snapshot.takenAt, dc)) {
    const before = await deps.store.findTakenSnapshot(dc, loss.snapshotId ?? "");
    if (before === undefined || before.seenMs >= snapshot.seenMs || before.seenMs <= (latest?.seenMs ?? 0))
      continue;
    if (await hasReturnedRecords(deps, loss, snapshot.id, later)) latest = before;
  }
  return latest;
}

/** An outage or the leader's index can lead to an offer of the latest snapshot. Until the next one, only live data can tell. */
export async function lacksRecordsThatLiveHasAgain(
  deps: AccidentDeps,
  dc: Datacenter,
  snapshotId: string,
  live: ContentsIndex,
  seenMs: number,
): Promise<boolean> {
  const latest = await deps.store.findLatestSnapshotEndedBy(dc, seenMs);
  return latest?.id === snapshotId && (await findSnapshotBeforeLoss(deps, dc, latest, live)) !== undefined;
}

/** @returns the ID of the snapshot from before the latest accident that this one shows. null: it shows none. */
export async function findSnapshotIdBeforeAccident(
  deps: AccidentDeps,
  dc: Datacenter,
  snapshot: TakenSnapshot,
  later: LaterSnapshot,
): Promise<string | null> {
  const latest = await findSnapshotBeforeLoss(deps, dc, snapshot, await openIndexWithRetry(deps, later.id));
  if (latest !== undefined) return latest.id;
  const counts = (await deps.readRecordCounts(snapshot.id)) ?? {};
  const laterCounts = (await deps.readRecordCounts(later.id)) ?? {};
  // After a cleanup, both can be depleted, and the earlier one is then an ordinary snapshot.
  const isAsDepleted = later.isDepleted && counts.keys !== 0 && !isRefilled(counts, laterCounts);
  return isAsDepleted ? null : findLastCompleteSnapshotId(deps, dc, snapshot);
}

/**
 * Whether people may have written something during an accident, such as a hotfix or a revocation. A depleted snapshot that doesn't
 * continue the earlier history, such as that of empty new servers, never counts.
 * @param until the time of the next snapshot that is judged
 */
export async function hasWritesWorthOffering(
  deps: AccidentDeps,
  dc: Datacenter,
  { before, snapshot, until }: { before: TakenSnapshot; snapshot: TakenSnapshot; until: Date },
): Promise<boolean> {
  const comparison = await compareRaftHistories(deps, before, snapshot);
  if (comparison === null) return snapshot.raftIndex > before.raftIndex;
  if (comparison.wentBack)
    return (
      (await findLastCompleteSnapshotId(deps, dc, snapshot)) === null &&
      hasWritesSinceLoss(deps, dc, before, snapshot)
    );
  // A stale snapshot is offered in its place, and has later writes.
  for (const outage of await deps.store.listStartedBetween(dc, snapshot.takenAt, until))
    if (pickNewerStaleSnapshot(await deps.store.readOutageSnapshots(outage)) !== null) return true;
  return comparison.hasWrites();
}

/**
 * If the accident was itself a restore of an old file, the differences from before it are only old values. But people can
 * have worked with that data for a week, so the first snapshot of the loss is compared instead.
 */
async function hasWritesSinceLoss(
  deps: AccidentDeps,
  dc: Datacenter,
  before: TakenSnapshot,
  snapshot: TakenSnapshot,
): Promise<boolean> {
  const loss = (await deps.lossesSince(snapshot.takenAt, dc)).find(
    ({ snapshotId }) => snapshotId === before.id,
  );
  const first = await deps.store.findTakenSnapshot(dc, loss?.missingInId ?? "");
  const comparison = first && (await compareRaftHistories(deps, first, snapshot));
  return comparison?.hasWrites() ?? true;
}
