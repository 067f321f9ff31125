import { fetchFreshBeforeSave } from "#app/_client/requests/fetch-saved.ts";
import { clustersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";

/** An update sends all settings, so it has to start from those that are saved now. */
export async function fetchCluster({ id, name }: Pick<ClusterView, "id" | "name">): Promise<ClusterView> {
  const cluster = (await fetchFreshBeforeSave(clustersQuery)).clusters.find((saved) => saved.id === id);
  if (cluster === undefined) throw new Error(`${name} was removed.`);
  return cluster;
}
