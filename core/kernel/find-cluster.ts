/** IDs have priority over names. Otherwise, a user who renames a cluster could get roles meant for another. */
export function findCluster<Cluster extends { readonly id: string; readonly name: string }>(
  clusters: readonly Cluster[],
  nameOrId: string | undefined,
): Cluster | undefined {
  return clusters.find(({ id }) => id === nameOrId) ?? clusters.find(({ name }) => name === nameOrId);
}
