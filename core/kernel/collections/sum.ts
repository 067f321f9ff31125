export const sumBy = <Item>(items: readonly Item[], toNumber: (item: Item) => number): number =>
  items.reduce((sum, item) => sum + toNumber(item), 0);

export const sumField = <Name extends string>(items: readonly Record<Name, number>[], name: Name): number =>
  sumBy(items, (item) => item[name]);
