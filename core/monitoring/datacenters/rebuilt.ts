import { type Loss, lossWords, type Removal } from "#core/inspect/changes/contract.ts";
import type { DatacenterAction } from "./contract.ts";
import { removalText } from "./loss-words.ts";
import type { Situation } from "./situation.ts";

type SnapshotMoment = { snapshotId: string; takenAt: string };

/** A datacenter that has, or may have, new servers without its data. */
export type Rebuild = {
  snapshot: SnapshotMoment;
  /** What the servers lack. null: they reject the token, as the old ones would after it was deleted. */
  lacking: { words: string; loss: Loss | Removal } | null;
};

export const restoreOntoLabel = "Restore onto new servers…";

/** Opens the form of a restore, which first asks how to reach the servers. */
export const connectAndRestore = (snapshotId: string): DatacenterAction => ({
  kind: "link",
  label: restoreOntoLabel,
  href: `/restores/new?${new URLSearchParams({ snapshot: snapshotId, servers: "new" })}`,
});

/** The latest snapshot or copy, unless a schedule took it after most records were gone. */
export function snapshotForNewServers({ live, lastGood, laterCopy }: Situation): SnapshotMoment | null {
  const latest = laterCopy ?? lastGood;
  return live.removal?.lastFull ?? (latest && { snapshotId: latest.id, takenAt: latest.takenAt });
}

export function rebuildOf(all: Situation): Rebuild | null {
  const { health, alerts } = all;
  if (health.state !== "ok") return null;
  if (health.tokenProblem === undefined) return emptiedBefore(health.newServersSince, all.live);
  // A restore has removed the token, and the page of that restore offers the previous one.
  if (alerts.some(({ condition }) => condition === "repairs")) return null;
  const snapshot = snapshotForNewServers(all);
  return snapshot && { snapshot, lacking: null };
}

/** Finds data that only the old servers had. A small datacenter can lose all its keys without a large loss. */
function emptiedBefore(
  newServersSince: string | undefined,
  { removal, losses, check }: Situation["live"],
): Rebuild | null {
  const isOfOldServers = ({ takenAt }: SnapshotMoment) => takenAt < (newServersSince ?? "");
  if (removal?.lastFull && isOfOldServers(removal.lastFull))
    return { snapshot: removal.lastFull, lacking: { words: removalText(removal), loss: removal } };
  if (check.keys !== 0) return null;
  const loss = losses.find(
    (one) => one.isRestorable && one.selections.length > 0 && isOfOldServers(one.snapshot),
  );
  return loss === undefined
    ? null
    : { snapshot: loss.snapshot, lacking: { words: lossWords(loss.parts), loss } };
}
