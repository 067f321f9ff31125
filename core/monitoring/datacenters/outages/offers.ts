import type { LossHoldFinder } from "#core/backup/retention/index.ts";
import { lossKeptMs } from "#core/inspect/changes/index.ts";
import type { Datacenter, Scope } from "#core/kernel/operations/scope.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { OutageOffer, WentBackProof } from "../contract.ts";
import { isOutageOpen, type Outage, type OutageStore } from "./store.ts";
import { pickNewerStaleSnapshot } from "./survivors.ts";

export type OfferDeps = { store: OutageStore; clock: SeenClock };
type ReadHolds = (scope?: Scope) => Promise<LossHoldFinder>;

const offeredForMs = 3 * dayMs;

export const isOfferExpired = ({ endedSeenAt }: Outage, clock: SeenClock): boolean =>
  endedSeenAt !== null && clock.seenMs() - endedSeenAt.getTime() > offeredForMs;

/**
 * What these outages still offer. An offer lasts until its snapshot is restored, or for three days. The latest snapshot
 * comes first: a value that was restored from an older one would look like a hotfix, and stay.
 */
export async function listOpenOffers(
  { store, clock }: OfferDeps,
  outages: readonly Outage[],
): Promise<OutageOffer[]> {
  const offers: OutageOffer[] = [];
  for (const outage of outages) {
    const { offer: kind, snapshotId, proof } = outage;
    if (kind === null || snapshotId === null || isOfferExpired(outage, clock)) continue;
    const snapshot = await store.findRestorableSnapshot(outage, snapshotId);
    if (snapshot !== null && !(await store.wasOfferedSnapshotRestored(outage, snapshotId)))
      offers.push({ kind, snapshotId, takenAt: snapshot.takenAt, ...(proof && { proof }) });
  }
  return offers.sort((a, b) => Date.parse(b.takenAt) - Date.parse(a.takenAt));
}

const toDatacenter = (scope?: Scope): Datacenter | undefined =>
  scope && { clusterId: scope.clusterId ?? "", datacenter: scope.datacenter ?? "" };

const listRecentlyOfferedOutages = ({ store, clock }: OfferDeps, scope?: Scope): Promise<Outage[]> =>
  store.listOfferedAfter(new Date(clock.seenMs() - lossKeptMs), toDatacenter(scope));

/** The snapshots that an outage offers, or may offer once it has ended. */
export async function listSnapshotIdsKeptForOutages(
  deps: OfferDeps,
  scope?: Scope,
): Promise<Set<string | undefined>> {
  const outages = await deps.store.listOpenOrOffered(toDatacenter(scope));
  const keptIds = new Set<string | undefined>(
    (await listOpenOffers(deps, outages)).map(({ snapshotId }) => snapshotId),
  );
  for (const outage of outages.filter(isOutageOpen)) {
    const snapshots = await deps.store.readOutageSnapshots(outage);
    keptIds.add(snapshots.good?.id).add(pickNewerStaleSnapshot(snapshots)?.id);
  }
  return keptIds;
}

/**
 * An old password can go unnoticed for weeks, so the snapshots of a proof stay as long as that of a loss. But a datacenter
 * that is reset every night would fill the disk with them.
 */
export const shouldKeepProofSnapshots = (proof: WentBackProof | null | undefined): boolean =>
  proof?.isRecurring === false;

/** Makes retention keep the snapshots of outages and proofs, too. */
export const addOutageRetentionHolds =
  (readLossHolds: ReadHolds, deps: OfferDeps): ReadHolds =>
  async (scope) => {
    const keptIds = await listSnapshotIdsKeptForOutages(deps, scope);
    for (const { snapshotId, proof } of await listRecentlyOfferedOutages(deps, scope))
      if (shouldKeepProofSnapshots(proof)) keptIds.add(proof?.snapshotId).add(snapshotId ?? undefined);
    const getLossHold = await readLossHolds(scope);
    return (dc, snapshot) => {
      const hold = getLossHold(dc, snapshot);
      return hold !== "loss" && keptIds.has(snapshot.id) ? "outage" : hold;
    };
  };
