import { type Loss, lossWords } from "#core/inspect/changes/contract.ts";
import type { LargeLoss } from "#core/inspect/changes/index.ts";
import { suggestedOf } from "#core/restore/full/choice/index.ts";
import { newRestoreHref } from "#core/restore/full/names.ts";
import type { DatacenterAction } from "./contract.ts";
import type { Situation } from "./situation.ts";

type SnapshotMoment = { snapshotId: string; takenAt: string };

/** A datacenter that has, or may have, new servers without its data. */
export type Rebuild = {
  snapshot: SnapshotMoment;
  /** What the servers lack. null: they reject the token, as the old ones would after it was deleted. */
  lacking: { words: string; loss: Loss | LargeLoss } | null;
};

export const restoreOntoLabel = "Restore onto new servers…";

/** Opens the form of a restore, which first asks how to reach the servers. null: there is nothing to restore. */
export function connectAndRestore({ toRestore, health }: Situation): DatacenterAction | null {
  if (toRestore === null) return null;
  const from = toRestore.pick === "none" ? health : suggestedOf(toRestore).id;
  return { kind: "link", label: restoreOntoLabel, href: newRestoreHref(from, true) };
}

export function rebuildOf(all: Situation): Rebuild | null {
  const { health, alerts, toRestore } = all;
  if (health.state !== "ok" || toRestore === null) return null;
  const { id, takenAt } = suggestedOf(toRestore);
  const snapshot = { snapshotId: id, takenAt };
  if (health.tokenProblem === undefined) {
    const emptied = emptiedBefore(health.newServersSince, all.live);
    // The counts don't show that new servers lack a few keys or the catalog. Then the loss knows the snapshot.
    const isOfNewServers = takenAt >= (health.newServersSince ?? "");
    return emptied === null || isOfNewServers ? emptied : { ...emptied, snapshot };
  }
  // A restore has removed the token, and the page of that restore offers the previous one.
  if (alerts.some(({ condition }) => condition === "repairs")) return null;
  return { snapshot, lacking: null };
}

/** Finds data that only the old servers had. A small datacenter can lose all its keys without a large loss. */
function emptiedBefore(
  newServersSince: string | undefined,
  { large, losses, check }: Situation["live"],
): Rebuild | null {
  const isOfOldServers = ({ takenAt }: SnapshotMoment) => takenAt < (newServersSince ?? "");
  if (large?.snapshot && isOfOldServers(large.snapshot))
    return { snapshot: large.snapshot, lacking: { words: large.words, loss: large } };
  if (check.keys !== 0) return null;
  const loss = losses.find(
    (one) => one.isRestorable && one.selections.length > 0 && isOfOldServers(one.snapshot),
  );
  return loss === undefined
    ? null
    : { snapshot: loss.snapshot, lacking: { words: lossWords(loss.parts), loss } };
}
