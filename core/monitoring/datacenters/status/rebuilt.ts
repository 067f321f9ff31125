import { formatLossCounts, type Loss } from "#core/inspect/changes/contract.ts";
import type { LargeLoss } from "#core/inspect/changes/index.ts";
import { getSuggestedSnapshot } from "#core/restore/full/choice/index.ts";
import { buildNewRestoreHref } from "#core/restore/full/names.ts";
import type { DatacenterAction } from "../contract.ts";
import { pickNewerStaleSnapshot } from "../outages/survivors.ts";
import type { DatacenterSituation } from "./situation.ts";
import { formatStatusTime } from "./status-rule.ts";

type SnapshotMoment = { snapshotId: string; takenAt: string };

/** A datacenter that has, or may have, new servers without its data. */
type ServerRebuild = {
  snapshot: SnapshotMoment;
  /** What the servers lack. null: they reject the token, as the old ones would after it was deleted. */
  lacking: { words: string; loss: Loss | LargeLoss } | null;
};

export const restoreOntoNewServersLabel = "Restore onto new servers…";

/** A server can be rebuilt with its old ID. So a leader without keys that is below a snapshot counts as new, too. */
function findEmptyLeaderTime({ offer, live, health, isBackBelow }: DatacenterSituation): string | undefined {
  if (live.check.keys !== 0) return undefined;
  const proof = offer?.proof;
  if (proof && proof.laterIndex < proof.raftIndex) return proof.foundAt;
  return isBackBelow ? health.recoveredAt : undefined;
}

export const isOfferForNewServers = (situation: DatacenterSituation): boolean =>
  situation.offer?.kind === "new_servers" || findEmptyLeaderTime(situation) !== undefined;

/** The stale snapshot that new servers should get, before its check for missing data. */
export function findStaleCandidate(situation: DatacenterSituation): { id: string; takenAt: string } | null {
  const { outage, offer, toRestore } = situation;
  // A proof is about a good snapshot. If another one is offered, that is a newer stale one.
  const offered =
    offer && isOfferForNewServers(situation) && offer.snapshotId !== offer.proof?.snapshotId
      ? { id: offer.snapshotId, takenAt: offer.takenAt }
      : null;
  const stale = (outage && pickNewerStaleSnapshot(outage)) ?? offered;
  // Once the new servers have data and a snapshot of their own, a full restore of the stale one would lose writes.
  const otherwise = findRebuild(situation)?.snapshot ?? (toRestore && getSuggestedSnapshot(toRestore));
  return stale !== null && stale.takenAt > (otherwise?.takenAt ?? "") ? stale : null;
}

/** Says why a restore onto new servers uses the stale snapshot, or why it doesn't. Empty if there is none. */
export function describeNewerStale(situation: Pick<DatacenterSituation, "newerStale" | "nowMs">): string {
  if (situation.newerStale === undefined) return "";
  const snapshot = `The stale snapshot from ${formatStatusTime(situation.newerStale.takenAt, situation)}`;
  return situation.newerStale.isComplete
    ? `${snapshot} has the most recent data, so it is preselected.`
    : `${snapshot} is newer, but depleted: much of the earlier data is missing, so it isn't preselected.`;
}

/** Opens the form of a restore, which first asks how to reach the servers. null: there is nothing to restore. */
export function buildRestoreOntoNewServersAction({
  toRestore,
  newerStale,
  health,
}: DatacenterSituation): DatacenterAction | null {
  const good = toRestore && (toRestore.pick === "none" ? health : getSuggestedSnapshot(toRestore).id);
  const from = newerStale?.isComplete ? newerStale.id : good;
  return from === null
    ? null
    : { kind: "link", label: restoreOntoNewServersLabel, href: buildNewRestoreHref(from, true) };
}

export function findRebuildPreferringStale(situation: DatacenterSituation): ServerRebuild | null {
  const rebuild = findRebuild(situation);
  const stale = situation.newerStale;
  return rebuild !== null && stale?.isComplete
    ? { ...rebuild, snapshot: { snapshotId: stale.id, takenAt: stale.takenAt } }
    : rebuild;
}

function findRebuild(situation: DatacenterSituation): ServerRebuild | null {
  const { health, alerts, toRestore } = situation;
  if (health.state !== "ok" || health.movedAddress !== undefined || toRestore === null) return null;
  const { id, takenAt } = getSuggestedSnapshot(toRestore);
  const snapshot = { snapshotId: id, takenAt };
  if (health.tokenProblem === undefined) {
    const newServersSince = findEmptyLeaderTime(situation) ?? health.newServersSince;
    const emptied = findRebuildFromLosses(newServersSince, situation.live);
    // The counts don't show that new servers lack a few keys or the catalog. Then the loss knows the snapshot.
    const isOfNewServers = takenAt >= (newServersSince ?? "");
    return emptied === null || isOfNewServers ? emptied : { ...emptied, snapshot };
  }
  // A restore has removed the token, or may have. The page of that restore asks for another one.
  if (
    alerts.some(
      ({ condition, severity }) =>
        (condition === "repairs" && severity !== "notice") || condition === "restore",
    )
  )
    return null;
  return { snapshot, lacking: null };
}

/** Finds data that only the old servers had. A small datacenter can lose all its keys without a large loss. */
function findRebuildFromLosses(
  newServersSince: string | undefined,
  { large, losses, check }: DatacenterSituation["live"],
): ServerRebuild | null {
  const isOfOldServers = ({ takenAt }: SnapshotMoment) => takenAt < (newServersSince ?? "");
  if (large?.snapshot && isOfOldServers(large.snapshot))
    return { snapshot: large.snapshot, lacking: { words: large.words, loss: large } };
  if (check.keys !== 0) return null;
  const loss = losses.find(
    (candidate) =>
      candidate.isRestorable && candidate.selections.length > 0 && isOfOldServers(candidate.snapshot),
  );
  return loss === undefined
    ? null
    : { snapshot: loss.snapshot, lacking: { words: formatLossCounts(loss.parts), loss } };
}
