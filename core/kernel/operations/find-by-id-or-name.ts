type Named = { readonly id: string; readonly name: string };

/** IDs have priority over names. Otherwise, a user who renames a cluster could get roles meant for another. */
export function findByIdOrName<Item extends Named>(
  items: readonly Item[],
  nameOrId: string | undefined,
): Item | undefined {
  return items.find(({ id }) => id === nameOrId) ?? items.find(({ name }) => name === nameOrId);
}

/**
 * The cluster that a name or an ID means. A former name counts last, so that a rename stops no script.
 * @param formerNames those of removed clusters are ignored.
 */
export function findCluster<Cluster extends Named>(
  clusters: readonly Cluster[],
  formerNames: readonly Named[],
  nameOrId: string,
): Cluster | undefined {
  const text = nameOrId.trim();
  return (
    findByIdOrName(clusters, text) ??
    clusters.find((cluster) => formerNames.some(({ id, name }) => id === cluster.id && name === text))
  );
}
