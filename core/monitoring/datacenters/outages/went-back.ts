import { hasUsualCount } from "#core/inspect/changes/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { type AccidentDeps, findSnapshotIdBeforeAccident, hasWritesWorthOffering } from "./accidents.ts";
import { compareRaftHistories } from "./compare-snapshots.ts";
import { findLastCompleteSnapshotId, isRefilled } from "./depleted-snapshots.ts";
import type { TakenSnapshot } from "./history-store.ts";
import type { WentBackSighting } from "./proofs.ts";

type RecordProof = (dc: Datacenter, snapshot: TakenSnapshot, later: WentBackSighting) => Promise<void>;

/**
 * Compares a new snapshot with the latest one that had ended before it began, and calls `recordProof` for each snapshot whose
 * writes the datacenter has lost by going back, newest first.
 *
 * A repair goes back on purpose, and can lose the writes of several snapshots. A password is rotated at 01:00, a script
 * deletes its folder at 02:00, the team revokes the script's token, and then restores the file of midnight with `consul`.
 * Only the snapshot of the accident has the revocation, and only the complete one before it has the password.
 * @throws ContentsIndexError if an index is damaged
 */
export async function detectAndRecordLostWrites(
  deps: AccidentDeps,
  dc: Datacenter,
  snapshotId: string,
  recordProof: RecordProof,
): Promise<void> {
  const { store } = deps;
  const taken = await store.findTakenSnapshot(dc, snapshotId);
  const previous = taken && (await store.findLatestSnapshotEndedBy(dc, taken.seenMs));
  if (taken === undefined || previous === undefined) return;
  const readCountsOrEmpty = async ({ id }: TakenSnapshot) => (await deps.readRecordCounts(id)) ?? {};
  const newCounts = await readCountsOrEmpty(taken);
  const direct = await compareRaftHistories(deps, previous, taken);
  // Checking for depletion reads the counts of a month, which an ordinary snapshot doesn't need.
  if (!direct?.wentBack && !isRefilled(await readCountsOrEmpty(previous), newCounts)) return;

  const isDepleted = (await findLastCompleteSnapshotId(deps, dc, taken)) !== null;
  const later = { ...taken, isDepleted, hasData: !isDepleted && newCounts.keys !== 0 };

  /** @param newer the snapshots of the accidents after this snapshot, newest first */
  async function offerSnapshotOrEarlierOne(
    snapshot: TakenSnapshot,
    newer: readonly TakenSnapshot[],
  ): Promise<void> {
    const comparison = snapshot === previous ? direct : await compareRaftHistories(deps, snapshot, later);
    const sighting = { ...later, highestFork: comparison?.highestFork, newerIds: newer.map(({ id }) => id) };
    const { keys } = await readCountsOrEmpty(snapshot);
    const beforeId = await findSnapshotIdBeforeAccident(deps, dc, snapshot, later);
    if (beforeId === null) {
      const isRepaired =
        comparison !== null &&
        newer.length > 0 &&
        !isDepleted &&
        hasUsualCount(newCounts.keys ?? 0, keys ?? 0);
      if (comparison?.wentBack) await recordProof(dc, snapshot, sighting);
      else if (isRepaired) await store.withdrawOffers(dc, snapshot.id);
      return;
    }
    // The leader's raft index can have led to an offer before any snapshot showed the repair.
    await store.markProofAsLackingRecords(dc, snapshot.id);
    // The index of empty servers says nothing about the data that they got afterwards.
    if (keys === 0) await store.forgetFork(dc, beforeId);
    const before = await store.findTakenSnapshot(dc, beforeId);
    const next = newer.at(-1);
    const until = (next ?? later).takenAt;
    const isOffered =
      comparison?.wentBack && before && (await hasWritesWorthOffering(deps, dc, { before, snapshot, until }));
    if (isOffered) {
      const lostBy = next && (await compareRaftHistories(deps, snapshot, next))?.wentBack ? next : undefined;
      await recordProof(dc, snapshot, { ...sighting, showsAccident: true, lostBy });
    }
    // The complete snapshot is found by the wall clock, which may have been set back.
    if (before && !newer.some(({ id }) => id === beforeId))
      await offerSnapshotOrEarlierOne(before, [...newer, snapshot]);
    // This comes last, so that an open alert always has an offer.
    if (!isOffered) await store.withdrawOffers(dc, snapshot.id);
  }
  await offerSnapshotOrEarlierOne(previous, []);
}
