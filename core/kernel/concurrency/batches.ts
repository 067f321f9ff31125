import { setImmediate as nextTurn } from "node:timers/promises";

/** Joins the calls of one turn of the event loop into one call of `run`. Each of them gets its result or its failure. */
export function createBatches<Item, Result>(
  run: (items: Item[]) => Promise<Result>,
): (item: Item) => Promise<Result> {
  let batch: { items: Item[]; result: Promise<Result> } | null = null;
  return (item) => {
    if (batch === null) {
      const items: Item[] = [];
      const result = nextTurn().then(() => {
        batch = null;
        return run(items);
      });
      batch = { items, result };
    }
    batch.items.push(item);
    return batch.result;
  };
}
