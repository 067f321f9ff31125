import type { Scope } from "#core/kernel/operations/scope.ts";
import type { DatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";
import type { Origin, SnapshotOriginSource } from "./contract.ts";
import { describeOriginSource } from "./names.ts";

/** A snapshot's origin, with all that a warning about it needs. */
export type OriginContext = {
  origin: Origin;
  label: Scope;
  target: SnapshotOriginSource & { datacenter: string };
  formatLabel: DatacenterLabeler;
};
type OriginWarning = { name: "same_cluster" | "origin"; title: string; detail: string; sourceName: string };

/** null if the snapshot is from the target. */
export function createOriginWarning({
  origin,
  label,
  target,
  formatLabel,
}: OriginContext): OriginWarning | null {
  if (origin.kind === "same") return null;
  // A script that accepts `same_cluster` knows the label. What doesn't follow from the label has another name.
  const isLabelOther =
    label.datacenter !== target.datacenter || (label.clusterId ?? target.clusterId) !== target.clusterId;
  const from = describeOriginSource(origin, formatLabel);
  const common = { name: isLabelOther ? "same_cluster" : "origin", sourceName: from } as const;
  if (origin.kind === "unknown")
    return {
      ...common,
      title: "The snapshot's origin is unknown",
      detail: `Snapkeep can't tell whether this file is from ${formatLabel(target)} or from another cluster.`,
    };
  if (origin.sourceServers === "shared")
    return {
      ...common,
      title: "The snapshot is listed under another datacenter or cluster",
      detail: `It is listed under ${from}, but has a server with the same ID and address as ${formatLabel(target)}.`,
    };
  return {
    ...common,
    title: "The snapshot is from another datacenter or cluster",
    detail: `The snapshot is from ${from}, the target is ${formatLabel(target)}.`,
  };
}
