import type { OfferKind } from "../names.ts";
import {
  mayDropEntries,
  newerStaleOf,
  newestOf,
  type OutageSnapshots,
  type RaftSnapshot,
  type Survivor,
  standingOf,
  withEarlier,
} from "./standing.ts";

/** The servers that have a leader after an outage. */
export type Survival = {
  /** Those that were servers of this datacenter before. */
  oldIds: readonly string[];
  /** Their raft index is below that of the last good snapshot. */
  hasLowerIndex: boolean;
};
export type Ending = { offer: OfferKind; snapshotId: string };

export const isMajority = (count: number, serverIds: readonly string[]): boolean =>
  2 * count > serverIds.length;

/**
 * Decides which snapshot has writes that the datacenter may lack after an outage. Every committed write is on a majority
 * of the servers, so nothing is lost if a majority is back. Fewer only get a leader through `peers.json`.
 * @returns null if there is nothing to offer
 */
export function endingOf(
  { serverIds, survivors }: { serverIds: readonly string[]; survivors: readonly Survivor[] },
  { oldIds, hasLowerIndex }: Survival,
  snapshots: OutageSnapshots,
  consulVersion: string | null,
): Ending | null {
  const offering = (offer: OfferKind, snapshot: RaftSnapshot | null): Ending | null =>
    snapshot && { offer, snapshotId: snapshot.id };
  // Without a newer stale snapshot, `rebuilt.ts` already offers the right one.
  if (oldIds.length === 0) return offering("new_servers", newerStaleOf(snapshots));
  if (hasLowerIndex) return offering("behind", newestOf(snapshots));
  if (isMajority(serverIds.filter((id) => oldIds.includes(id)).length, serverIds)) return null;
  const remaining = oldIds.map((id) => withEarlier({ id, httpAddress: null, index: null }, survivors));
  const standing = standingOf(remaining, snapshots);
  if (standing === "current" && !mayDropEntries(consulVersion)) return null;
  return offering(standing === "behind" ? "behind" : "maybe_behind", newestOf(snapshots));
}
