import { loadDatacenterAuditTarget } from "#core/backup/snapshots/index.ts";
import type { Database } from "#core/engine/db/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { formatCount } from "#core/kernel/text/format-text.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { type AuditService, createSystemSubject } from "#core/platform/audit/index.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { WentBackProof } from "../contract.ts";
import type { TakenSnapshot } from "./history-store.ts";
import type { OfferDeps } from "./offers.ts";
import type { Outage } from "./store.ts";

export type ProofDeps = OfferDeps & {
  db: Database;
  audit: Pick<AuditService, "write">;
  clusters: Pick<ClusterService, "get">;
};
/** A later snapshot or a health check that contradicts a snapshot. */
export type WentBackSighting = Pick<TakenSnapshot, "raftIndex" | "serverIds" | "takenAt" | "durationMs"> & {
  highestFork?: number;
  /** It is a snapshot that has keys and isn't depleted. */
  hasData?: boolean;
  /** The contradicted snapshot shows an accident. */
  showsAccident?: true;
  /** An earlier snapshot that contradicts it, too, such as that of empty servers. No later preflight has shown its writes. */
  lostBy?: TakenSnapshot;
  /** The snapshots of later accidents, which the same sighting may have contradicted. */
  newerIds?: readonly string[];
};

const recurringWithinMs = 30 * dayMs;
/** One deliberate restore must not silence a colleague's mistake. */
const recurringAfter = 2;

export const wentBackCausesText =
  "Possible causes are peers.json, deleted raft folders, a reverted virtual machine, a restore from the command line, or a move to new servers with consul kv import.";

export const describeLostWritesProof = ({ raftIndex, laterIndex }: WentBackProof): string =>
  laterIndex < raftIndex
    ? `Its raft index fell from ${formatCount(raftIndex)} to ${formatCount(laterIndex)}.`
    : `Its records no longer match what it had written up to raft index ${formatCount(raftIndex)}.`;

/** The datacenter went back further than in an outage whose offer is closed, so that outage doesn't explain it. */
const hasGoneBackFurther = (
  { isClosed, forkIndex }: Outage,
  { highestFork = Number.POSITIVE_INFINITY }: WentBackSighting,
): boolean => isClosed && highestFork < (forkIndex ?? 0);

/** Whether Snapkeep knows already why the datacenter doesn't continue this snapshot. */
export async function areLostWritesExplained(
  { store }: OfferDeps,
  dc: Datacenter,
  snapshot: TakenSnapshot,
  later: WentBackSighting,
): Promise<boolean> {
  if (
    (await store.listWithPossibleDataLoss(dc)).some(
      (outage) => outage.proof?.snapshotId === snapshot.id && !hasGoneBackFurther(outage, later),
    )
  )
    return true;
  const until = later.lostBy?.takenAt ?? new Date(later.takenAt.getTime() + later.durationMs);
  if (await store.hasRestoreBetween(dc, snapshot, until)) return true;
  // `status/rebuilt.ts` deals with new servers until they have data.
  if (later.hasData || later.serverIds.length === 0) return false;
  return (
    (await store.filterFormerServerIds(later.serverIds, { ...dc, since: snapshot.takenAt })).length === 0
  );
}

/** The offers that one sighting leads to count as one time. */
const countRecentLostWritesProofs = (earlierOutages: readonly Outage[], seenMs: number): number =>
  earlierOutages.filter(
    ({ proof, endedSeenAt }) =>
      proof?.followsOutage === false &&
      proof.newestSnapshotId === undefined &&
      seenMs - (endedSeenAt?.getTime() ?? 0) < recurringWithinMs,
  ).length;

/** A stale or uploaded snapshot from the outage has all writes of the contradicted one, and more. A good one can be depleted. */
async function findSnapshotToOffer(
  { store }: OfferDeps,
  snapshot: TakenSnapshot,
  outage?: Outage,
): Promise<string> {
  if (!outage?.snapshotId || (await store.findTakenSnapshot(outage, outage.snapshotId)) !== undefined)
    return snapshot.id;
  const stale = await store.findRestorableSnapshot(outage, outage.snapshotId);
  return stale !== null && stale.raftIndex > snapshot.raftIndex ? stale.id : snapshot.id;
}

/** Stores that a datacenter went back behind a snapshot, with the offer and an audit entry. */
export async function saveLostWritesProofAndOffer(
  deps: ProofDeps,
  dc: Datacenter,
  snapshot: TakenSnapshot,
  later: WentBackSighting,
): Promise<void> {
  const { store, db, audit, clock } = deps;
  const earlierOutages = await store.listWithPossibleDataLoss(dc);
  const newer = earlierOutages.find(
    ({ proof }) => proof !== null && later.newerIds?.includes(proof.snapshotId),
  );
  const outages = (await store.listStartedBetween(dc, snapshot.takenAt, later.takenAt)).filter(
    (outage) => newer === undefined && outage.proof === null && !hasGoneBackFurther(outage, later),
  );
  const outage = outages.findLast(({ offer }) => offer !== null) ?? outages[0];
  const { followsOutage, isRecurring } = newer?.proof ?? {
    followsOutage: outage !== undefined,
    isRecurring:
      outage === undefined && countRecentLostWritesProofs(earlierOutages, clock.seenMs()) >= recurringAfter,
  };
  const proof: WentBackProof = {
    snapshotId: snapshot.id,
    raftIndex: snapshot.raftIndex,
    foundAt: later.takenAt.toISOString(),
    laterIndex: later.raftIndex,
    followsOutage,
    isRecurring,
    showsAccident: later.showsAccident,
    newestSnapshotId: newer?.proof?.newestSnapshotId ?? newer?.snapshotId ?? undefined,
  };
  const snapshotId = await findSnapshotToOffer(deps, snapshot, outage);
  // If the servers were known to be behind this snapshot, a dismissed offer stays dismissed.
  const isKnown = outage?.offer === "behind" && outage.snapshotId === snapshotId;
  const forkIndex = (outage ?? newer)?.forkIndex ?? null;
  const offer = isKnown ? null : { snapshotId, forkIndex, endedSeenAt: new Date(clock.seenMs()) };
  const key = outage ?? (await store.findFreeKey(newer ?? { ...dc, since: later.takenAt }));
  const target = await loadDatacenterAuditTarget(deps.clusters, dc);
  const subject = createSystemSubject({ action: "datacenter.went_back", by: "snapkeep", target });
  await db.transaction(async (tx) => {
    await store.putProof(key, proof, offer, tx);
    await audit.write(
      subject,
      "ok",
      `${describeLostWritesProof(proof)} Snapshot ${snapshotId} was taken before that${proof.showsAccident ? ", but lacks deleted records" : ""}. ${wentBackCausesText}`,
      tx,
    );
  });
}
