import { findCluster } from "#core/kernel/operations/find-by-id-or-name.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { ClusterList, DatacenterList } from "#core/platform/clusters/contract.ts";
import type { DatacenterInput } from "#core/restore/folders/contract.ts";
import { RequestFailed, UsageError } from "../exit.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import type { ServerApi } from "./connect.ts";

export type DatacenterFlags = { cluster?: string; datacenter?: string };

/** @throws UsageError */
export async function readClusterId(api: ServerApi, nameOrId: string): Promise<string> {
  const { clusters, renamed } = await api<ClusterList>("/clusters");
  const cluster = findCluster(clusters, renamed, nameOrId);
  if (cluster !== undefined) return cluster.id;
  const choices = clusters.map(({ name }) => name).join(", ") || "none yet";
  throw new UsageError(escapeForTerminal(`No cluster named ${nameOrId.trim()}. Clusters: ${choices}.`));
}

/** @throws UsageError */
export async function readDatacenterChoice(api: ServerApi, { cluster, datacenter }: DatacenterFlags) {
  const [list, clusterId] = await Promise.all([
    api<DatacenterList>("/datacenters"),
    cluster === undefined ? undefined : readClusterId(api, cluster),
  ]);
  return { list, chosen: chooseDatacenter(list, { clusterId, datacenter }) };
}

/** A cluster that has never responded counts, too: it may be the one that is meant. @throws UsageError */
export function chooseDatacenter({ datacenters, unreached }: DatacenterList, wanted: DatacenterInput) {
  const candidates = [...datacenters, ...unreached];
  const datacenter = wanted.datacenter?.trim();
  const matches = candidates
    .filter((dc) => wanted.clusterId === undefined || dc.clusterId === wanted.clusterId)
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

export const describeUnreachedCluster = ({
  clusterName,
  problem,
}: DatacenterList["unreached"][number]): string =>
  `Snapkeep can't reach ${clusterName}. ${ensureFullStop(problem)}`;

/**
 * The datacenter for the endpoints below /folders. A folder's token can't list any, so the server checks its flags.
 * @throws UsageError or RequestFailed
 */
export async function chooseFolderDatacenter(
  api: ServerApi,
  flags: DatacenterFlags,
): Promise<DatacenterInput> {
  if (api.hasFolderToken()) return { clusterId: flags.cluster, datacenter: flags.datacenter };
  const { chosen } = await readDatacenterChoice(api, flags);
  if ("datacenter" in chosen) return { clusterId: chosen.clusterId, datacenter: chosen.datacenter };
  throw new RequestFailed(escapeForTerminal(describeUnreachedCluster(chosen)), true);
}
