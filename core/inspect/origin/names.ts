// Without zod, because the browser imports this file.

import type { DatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";
import type { Origin } from "./contract.ts";

export const describeUnnamedSource = ({ kind }: Pick<Origin, "kind">): string =>
  kind === "unknown" ? "a file of unknown origin" : "another datacenter";

/** What follows "data from" if a snapshot isn't the target's own, such as `production/dc1`. */
export function describeOriginSource({ kind, source }: Origin, formatLabel: DatacenterLabeler): string {
  if (kind === "unknown" || source === null) return describeUnnamedSource({ kind });
  const { clusterName, datacenter } = source;
  if (datacenter === null) return clusterName === "" ? "another datacenter" : clusterName;
  return formatLabel({ ...source, datacenter });
}

/** Whether a restore with this origin copies another connected datacenter. Ask before the source is hidden from a user. */
export const isCopyOrigin = (origin: Origin | null): boolean =>
  origin?.source?.clusterId != null && origin.source.datacenter !== null && origin.sourceServers !== "shared";
