/** Finds the cluster that `--cluster` names. Each command decides what to do if there is none. */
export function findCluster<Cluster extends { readonly id: string; readonly name: string }>(
  clusters: readonly Cluster[],
  nameOrId: string | undefined,
): Cluster | undefined {
  return clusters.find(({ id, name }) => id === nameOrId || name === nameOrId);
}
