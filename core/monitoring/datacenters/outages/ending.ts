import type { OfferKind } from "../names.ts";
import {
  computeForkIndex,
  judgeSurvivors,
  mayDropConfigEntries,
  mergeWithEarlierSighting,
  type OutageSnapshots,
  pickMostAdvancedSnapshot,
  pickNewerStaleSnapshot,
  type Survivor,
} from "./survivors.ts";

export type OutageFacts = {
  /** The servers before the outage. Empty if the token can't read them. */
  serverIds: readonly string[];
  survivors: readonly Survivor[];
  /** A check found no leader after the first minute. An address that doesn't respond says nothing about the leader. */
  wasLeaderless: boolean;
};
export type OutageEnding = {
  offer: OfferKind | null;
  /** The latest snapshot of the earlier data. A later proof can still offer it. */
  snapshotId: string | null;
  /** The raft index from which the datacenter went on. */
  forkIndex: number | null;
  /** `peers.json` may have dropped config entries, and no snapshot is recent enough to offer for them. */
  mayHaveDropped: boolean;
};

/**
 * Decides what an outage leaves to restore, as far as the servers' indexes tell. Their IDs prove nothing: a server keeps
 * its ID without its raft folder, and an orderly replacement leaves few old ones. `proofs.ts` finds the rest.
 * @param oldIds the servers that have a leader now, and that were servers of this datacenter before
 */
export function judgeOutageEnding(
  { serverIds, survivors, wasLeaderless }: OutageFacts,
  oldIds: readonly string[],
  snapshots: OutageSnapshots,
  consulVersion: string | null,
): OutageEnding {
  const snapshotId = pickMostAdvancedSnapshot(snapshots)?.id ?? null;
  const hasNewerStale = pickNewerStaleSnapshot(snapshots) !== null;
  const nothing: OutageEnding = { offer: null, snapshotId, forkIndex: null, mayHaveDropped: false };
  // Without a newer stale snapshot, `status/rebuilt.ts` already offers the right one.
  if (oldIds.length === 0) return hasNewerStale ? { ...nothing, offer: "new_servers" } : nothing;
  const returned = oldIds.map((id) =>
    mergeWithEarlierSighting({ id, httpAddress: null, index: null }, survivors),
  );
  const standing = judgeSurvivors(returned, snapshots);
  const forked = { ...nothing, forkIndex: computeForkIndex(returned, snapshots) };
  if (standing === "behind") return { ...forked, offer: "behind" };
  // A majority needs no peers.json.
  if (2 * serverIds.filter((id) => oldIds.includes(id)).length > serverIds.length) return nothing;
  if (standing === "unknown") return wasLeaderless ? { ...nothing, offer: "maybe_behind" } : nothing;
  if (!mayDropConfigEntries(consulVersion)) return nothing;
  return hasNewerStale ? { ...forked, offer: "maybe_behind" } : { ...forked, mayHaveDropped: true };
}
