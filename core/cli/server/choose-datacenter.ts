import type { DatacenterList } from "#core/platform/clusters/contract.ts";
import { UsageError } from "../exit.ts";
import { visible } from "../visible-text.ts";

export type DatacenterFlags = { cluster?: string | undefined; datacenter?: string | undefined };

/** A cluster that has never responded counts, too: it may be the one that is meant. @throws UsageError */
export function chooseDatacenter({ datacenters, unreached }: DatacenterList, wanted: DatacenterFlags) {
  const all = [...datacenters, ...unreached];
  const [cluster, datacenter] = [wanted.cluster?.trim(), wanted.datacenter?.trim()];
  const found = all
    .filter((one) => cluster === undefined || [one.clusterId, one.clusterName].includes(cluster))
    .filter((one) => datacenter === undefined || !("datacenter" in one) || one.datacenter === datacenter);
  const [only, second] = found;
  if (only !== undefined && second === undefined) return only;
  if (all.length === 0) throw new UsageError("Snapkeep has no clusters yet, or this token can't see any.");
  const ways = (only === undefined ? all : found).map((one) =>
    visible(`  --cluster ${one.clusterName}${"datacenter" in one ? ` --datacenter ${one.datacenter}` : ""}`),
  );
  const fault = only === undefined ? "No such datacenter" : "There are several datacenters";
  throw new UsageError(`${fault}. Choose one:\n${ways.join("\n")}`);
}
