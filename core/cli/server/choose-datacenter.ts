import type { DatacenterList } from "#core/platform/clusters/contract.ts";
import { UsageError } from "../exit.ts";
import { escapeForTerminal } from "../terminal/escape.ts";

export type DatacenterFlags = { cluster?: string | undefined; datacenter?: string | undefined };

/** A cluster that has never responded counts, too: it may be the one that is meant. @throws UsageError */
export function chooseDatacenter({ datacenters, unreached }: DatacenterList, flags: DatacenterFlags) {
  const candidates = [...datacenters, ...unreached];
  const cluster = flags.cluster?.trim();
  const datacenter = flags.datacenter?.trim();
  const matches = candidates
    .filter((dc) => cluster === undefined || [dc.clusterId, dc.clusterName].includes(cluster))
    .filter((dc) => datacenter === undefined || !("datacenter" in dc) || dc.datacenter === datacenter);
  const [match, secondMatch] = matches;
  if (match !== undefined && secondMatch === undefined) return match;
  if (candidates.length === 0)
    throw new UsageError("Snapkeep has no clusters yet, or this token can't see any.");
  const choices = (match === undefined ? candidates : matches).map((dc) =>
    escapeForTerminal(
      `  --cluster ${dc.clusterName}${"datacenter" in dc ? ` --datacenter ${dc.datacenter}` : ""}`,
    ),
  );
  const fault = match === undefined ? "No such datacenter" : "There are several datacenters";
  throw new UsageError(`${fault}. Choose one:\n${choices.join("\n")}`);
}
