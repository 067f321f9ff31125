import type { LossHolds } from "#core/backup/retention/index.ts";
import type { SeenClock } from "#core/kernel/clock.ts";
import { dayMs } from "#core/kernel/durations.ts";
import type { Scope } from "#core/kernel/scope.ts";
import type { OutageOffer } from "../contract.ts";
import { newerStaleOf } from "./standing.ts";
import { isOpen, type Outage, type OutageStore } from "./store.ts";

export type OfferDeps = { store: OutageStore; clock: SeenClock };
type ReadHolds = (scope?: Scope) => Promise<LossHolds>;

const offeredForMs = 3 * dayMs;

export const isExpired = ({ endedSeenAt }: Outage, clock: SeenClock): boolean =>
  endedSeenAt !== null && clock.seenMs() - endedSeenAt.getTime() > offeredForMs;

/** What these outages still offer. An offer lasts until its snapshot is restored, or for three days. */
export async function offersOf(
  { store, clock }: OfferDeps,
  outages: readonly Outage[],
): Promise<OutageOffer[]> {
  const offers: OutageOffer[] = [];
  for (const outage of outages) {
    const { offer: kind, snapshotId, proof } = outage;
    if (kind === null || snapshotId === null || isExpired(outage, clock)) continue;
    const snapshot = await store.restorable(outage, snapshotId);
    if (snapshot !== null && !(await store.isRestored(outage, snapshotId)))
      offers.push({ kind, snapshotId, takenAt: snapshot.takenAt, ...(proof && { proof }) });
  }
  return offers;
}

/** The snapshots that an outage offers, or may offer once it has ended. */
export async function heldByOutages(deps: OfferDeps, scope?: Scope): Promise<Set<string | undefined>> {
  const outages = await deps.store.list(
    scope && { clusterId: scope.clusterId ?? "", datacenter: scope.datacenter ?? "" },
  );
  const heldIds = new Set<string | undefined>(
    (await offersOf(deps, outages)).map(({ snapshotId }) => snapshotId),
  );
  for (const outage of outages.filter(isOpen)) {
    const snapshots = await deps.store.snapshotsOf(outage);
    heldIds.add(snapshots.good?.id).add(newerStaleOf(snapshots)?.id);
  }
  return heldIds;
}

/** Makes retention keep those, too. */
export const withOutageHolds =
  (readLossHolds: ReadHolds, deps: OfferDeps): ReadHolds =>
  async (scope) => {
    const heldIds = await heldByOutages(deps, scope);
    const lossHoldOf = await readLossHolds(scope);
    return (dc, snapshot) => {
      const hold = lossHoldOf(dc, snapshot);
      return hold !== "loss" && heldIds.has(snapshot.id) ? "outage" : hold;
    };
  };
