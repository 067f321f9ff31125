// The browser imports this file.

type Cluster = { clusterId: string | null; clusterName?: string };
export type DatacenterToLabel = { datacenter: string } & (
  | Cluster
  | { clusterId?: undefined; clusterName: string }
);
export type DatacenterLabeler = (dc: DatacenterToLabel) => string;

/**
 * Labels a datacenter `production/dc1` if there is more than one cluster, and otherwise `dc1`.
 *
 * A stored row has its cluster's name at that time, so the current name wins. A removed cluster is always named: its
 * `dc1` must not pass for the `dc1` of the only cluster that is left.
 *
 * @param clusters rows of all clusters, such as their datacenters. A cluster can repeat.
 * @param hasOthers whether there are further clusters, which the reader isn't allowed to see
 */
export function createDatacenterLabeler(clusters: readonly Cluster[], hasOthers = false): DatacenterLabeler {
  const names = new Map<string, string | undefined>();
  for (const { clusterId, clusterName } of clusters)
    if (clusterId !== null) names.set(clusterId, clusterName);
  const currentNames = new Set(names.values());
  return ({ clusterId, clusterName, datacenter }) => {
    const name = names.get(clusterId ?? "") || clusterName;
    const isListed = clusterId ? names.has(clusterId) : currentNames.has(clusterName);
    const clusterCount = names.size + (isListed ? 0 : 1);
    return name && (hasOthers || clusterCount > 1) ? `${name}/${datacenter}` : datacenter;
  };
}

/** The same for a list of the clusters themselves. */
export const createLabelerForClusters = (
  clusters: readonly { id: string; name: string }[],
): DatacenterLabeler =>
  createDatacenterLabeler(clusters.map(({ id, name }) => ({ clusterId: id, clusterName: name })));

/** Stored texts, such as the targets of audit entries, say `dc1 in production`. This puts the label there. */
export function insertDatacenterLabel(
  storedText: string,
  { clusterName, datacenter }: { clusterName: string; datacenter: string | null },
  label: string,
): string {
  return datacenter === null
    ? storedText
    : storedText.replaceAll(`${datacenter} in ${clusterName}`, () => label);
}
