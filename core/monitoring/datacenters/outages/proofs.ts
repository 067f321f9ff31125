import { datacenterTarget } from "#core/backup/snapshots/index.ts";
import type { Database } from "#core/engine/db/index.ts";
import { dayMs } from "#core/kernel/durations.ts";
import type { Datacenter } from "#core/kernel/scope.ts";
import { formatCount } from "#core/kernel/words.ts";
import { type AuditService, systemSubject } from "#core/platform/audit/index.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { Proof } from "../contract.ts";
import type { TakenSnapshot } from "./history-store.ts";
import type { OfferDeps } from "./offers.ts";
import type { Outage } from "./store.ts";

export type ProofDeps = OfferDeps & {
  db: Database;
  audit: Pick<AuditService, "write">;
  clusters: Pick<ClusterService, "get">;
};
/** A later snapshot or a health check that contradicts a snapshot. */
export type Sighting = Pick<TakenSnapshot, "raftIndex" | "serverIds" | "takenAt" | "durationMs"> & {
  highestFork?: number;
  /** It is a snapshot that has keys and isn't depleted. */
  hasData?: boolean;
};

const recurringWithinMs = 30 * dayMs;
/** One deliberate restore must not silence a colleague's mistake. */
const recurringAfter = 2;

export const possibleCauses =
  "Possible causes are peers.json, deleted raft folders, a reverted virtual machine, or a restore from the command line.";

export const proofText = ({ raftIndex, laterIndex }: Proof): string =>
  laterIndex < raftIndex
    ? `Its raft index fell from ${formatCount(raftIndex)} to ${formatCount(laterIndex)}.`
    : `Its records no longer match what it had written up to raft index ${formatCount(raftIndex)}.`;

/** The datacenter went back further than in an outage whose offer is closed, so that outage doesn't explain it. */
const wentFurther = (
  { isClosed, forkIndex }: Outage,
  { highestFork = Number.POSITIVE_INFINITY }: Sighting,
): boolean => isClosed && highestFork < (forkIndex ?? 0);

/** Whether Snapkeep knows already why the datacenter doesn't continue this snapshot. */
export async function isExplained(
  { store }: OfferDeps,
  dc: Datacenter,
  snapshot: TakenSnapshot,
  later: Sighting,
): Promise<boolean> {
  if (
    (await store.withFindings(dc)).some(
      (outage) => outage.proof?.snapshotId === snapshot.id && !wentFurther(outage, later),
    )
  )
    return true;
  if (await store.hasRestoreBetween(dc, snapshot, new Date(later.takenAt.getTime() + later.durationMs)))
    return true;
  // `rebuilt.ts` deals with new servers until they have data.
  if (later.hasData || later.serverIds.length === 0) return false;
  return (await store.formerAmong(later.serverIds, { ...dc, since: snapshot.takenAt })).length === 0;
}

/** Stores that a datacenter went back behind a snapshot, with the offer and an audit entry. */
export async function saveProof(
  deps: ProofDeps,
  dc: Datacenter,
  snapshot: TakenSnapshot,
  later: Sighting,
): Promise<void> {
  const { store, db, audit, clock } = deps;
  const outages = (await store.between(dc, snapshot.takenAt, later.takenAt)).filter(
    (outage) => outage.proof === null && !wentFurther(outage, later),
  );
  const outage = outages.findLast(({ offer }) => offer !== null) ?? outages[0];
  const wasRecentlyWithoutOutage = ({ proof, endedSeenAt }: Outage): boolean =>
    proof?.followsOutage === false && clock.seenMs() - (endedSeenAt?.getTime() ?? 0) < recurringWithinMs;
  const recent = (await store.withFindings(dc)).filter(wasRecentlyWithoutOutage);
  const proof: Proof = {
    snapshotId: snapshot.id,
    raftIndex: snapshot.raftIndex,
    foundAt: later.takenAt.toISOString(),
    laterIndex: later.raftIndex,
    followsOutage: outage !== undefined,
    isRecurring: outage === undefined && recent.length >= recurringAfter,
  };
  // A stale snapshot from the outage has all writes of this one, and more.
  const newest = outage?.snapshotId ? await store.restorable(outage, outage.snapshotId) : null;
  const snapshotId = newest !== null && newest.raftIndex > snapshot.raftIndex ? newest.id : snapshot.id;
  // If the servers were known to be behind, the proof is no news, and a dismissed offer stays dismissed.
  const offer = outage?.offer === "behind" ? null : { snapshotId, endedSeenAt: new Date(clock.seenMs()) };
  const target = await datacenterTarget(deps.clusters, dc);
  const subject = systemSubject({ action: "datacenter.went_back", by: "snapkeep", target });
  await db.transaction(async (tx) => {
    await store.putProof(outage ?? { ...dc, since: later.takenAt }, proof, offer, tx);
    await audit.write(
      subject,
      "ok",
      `${proofText(proof)} Snapshot ${snapshotId} was taken before that. ${possibleCauses}`,
      tx,
    );
  });
}
