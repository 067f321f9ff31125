/** IDs have priority over names. Otherwise, a user who renames a cluster could get roles meant for another. */
export function findByIdOrName<Item extends { readonly id: string; readonly name: string }>(
  items: readonly Item[],
  nameOrId: string | undefined,
): Item | undefined {
  return items.find(({ id }) => id === nameOrId) ?? items.find(({ name }) => name === nameOrId);
}
