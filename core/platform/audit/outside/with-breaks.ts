import { createEventLoopBreaks } from "#core/engine/db/index.ts";

/** Maps the entries of a segment, and lets other requests run in between. */
export async function mapWithEventLoopBreaks<Item, Result>(
  items: readonly Item[],
  map: (item: Item, index: number) => Result,
): Promise<Result[]> {
  const letOthersRun = createEventLoopBreaks();
  const results: Result[] = [];
  for (const item of items) {
    results.push(map(item, results.length));
    await letOthersRun();
  }
  return results;
}
