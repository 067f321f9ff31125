import { setImmediate as nextTurn } from "node:timers/promises";

const atOnce = 250;

/** Maps the entries of a segment, and lets other requests run in between. */
export async function mapWithBreaks<Item, Result>(
  items: readonly Item[],
  map: (item: Item, index: number) => Result,
): Promise<Result[]> {
  const results: Result[] = [];
  for (const item of items) if (results.push(map(item, results.length)) % atOnce === 0) await nextTurn();
  return results;
}
