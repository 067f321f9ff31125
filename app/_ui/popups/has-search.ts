/** A long list has a search field. Its popup must then have the role `dialog`, and otherwise that of the list. */
export const needsSearchField = (options: readonly unknown[]): boolean => options.length >= 9;
