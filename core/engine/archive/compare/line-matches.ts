// Which lines of two texts are the same. Browser-safe.
import { diffArrays } from "diff";

/** The index of a line in each text. */
export type LinePair = readonly [before: number, after: number];

/** Together they limit the work: time and memory grow with the square of the edits. */
const editsMax = 4_000;
const timeMsMax = 1_000;

/**
 * Finds the longest sequence of lines that stay. Returns null if that takes too long, for example if thousands of lines
 * were moved.
 */
export function matchLines(before: readonly string[], after: readonly string[]): LinePair[] | null {
  const ids = new Map<string, number>();
  const idsBefore = before.map((line) => internLine(ids, line));
  const idsAfter = after.map((line) => internLine(ids, line));
  // A line that is missing in the other text can't stay. Without such lines, little is left to search.
  const positionsBefore = findSharedPositions(idsBefore, new Set(idsAfter));
  const positionsAfter = findSharedPositions(idsAfter, new Set(idsBefore));
  const runs = diffArrays(
    positionsBefore.map((position) => idsBefore[position]),
    positionsAfter.map((position) => idsAfter[position]),
    { maxEditLength: editsMax, timeout: timeMsMax },
  );
  if (runs === undefined) {
    return null;
  }
  const pairs: LinePair[] = [];
  let a = 0;
  let b = 0;
  for (const { added, removed, count } of runs) {
    for (let at = 0; at < count && !added && !removed; at++) {
      pairs.push([positionsBefore[a + at] ?? 0, positionsAfter[b + at] ?? 0]);
    }
    a += added ? 0 : count;
    b += removed ? 0 : count;
  }
  return pairs;
}

/** Numbers are quicker to compare than lines. */
function internLine(ids: Map<string, number>, line: string): number {
  const existingId = ids.get(line);
  if (existingId !== undefined) {
    return existingId;
  }
  ids.set(line, ids.size);
  return ids.size - 1;
}

function findSharedPositions(ids: readonly number[], others: ReadonlySet<number>): number[] {
  return [...ids.entries()].filter(([, id]) => others.has(id)).map(([position]) => position);
}
