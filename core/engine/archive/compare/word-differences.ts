// Finds the changed words of a line. Browser-safe.

import { diffWordsWithSpace } from "diff";
import { sumBy } from "#core/kernel/collections/sum.ts";

export type TextPart = { readonly text: string; readonly changed: boolean };

type MarkedLines = {
  readonly removed: readonly (readonly TextPart[])[];
  readonly added: readonly (readonly TextPart[])[];
};

/** Longer lines are not compared word by word. */
const lineCharactersMax = 4_000;
const lineEditsMax = 300;
const lineTimeMsMax = 20;
/** With a smaller share in common, the line counts as a different one, and marked words would only distract. */
const commonShareMin = 0.3;

/** A line as a single part, without its line feed. */
export function toWholeLineParts(line: string, changed: boolean): TextPart[] {
  const text = stripLineFeed(line);
  return text === "" ? [] : [{ text, changed }];
}

function stripLineFeed(line: string): string {
  return line.endsWith("\n") ? line.slice(0, -1) : line;
}

/**
 * Marks the changed words of replaced lines: the first removed line is compared with the first added one, and so on.
 * Lines without a partner, and lines that are too different, get no marked words.
 *
 * @param budget the remaining number of changed words for the whole text; this function reduces it
 */
export function markChangedTokens(
  removed: readonly string[],
  added: readonly string[],
  budget: { edits: number },
): MarkedLines {
  const pairs = removed.map((line, at) => markPair(line, added[at], budget));
  return {
    removed: pairs.map(({ before }) => before),
    added: added.map((line, at) => pairs[at]?.after ?? toWholeLineParts(line, false)),
  };
}

type MarkedPair = { readonly before: TextPart[]; readonly after: TextPart[] };

function markPair(lineBefore: string, lineAfter: string | undefined, budget: { edits: number }): MarkedPair {
  const before = stripLineFeed(lineBefore);
  const after = stripLineFeed(lineAfter ?? "");
  const unmarked = { before: toWholeLineParts(before, false), after: toWholeLineParts(after, false) };
  if (lineAfter === undefined) {
    return unmarked;
  }
  if (Math.max(before.length, after.length) > lineCharactersMax) {
    return markChangedMiddle([...before], [...after]);
  }
  if (budget.edits <= 0) {
    return unmarked;
  }
  const maxEditLength = Math.min(lineEditsMax, budget.edits);
  const runs = diffWordsWithSpace(before, after, { maxEditLength, timeout: lineTimeMsMax });
  const edits = runs?.reduce((sum, run) => sum + (run.added || run.removed ? run.count : 0), 0);
  budget.edits -= edits ?? maxEditLength;
  if (runs === undefined) {
    return unmarked;
  }
  const common = sumBy(runs, (run) => (run.added || run.removed ? 0 : run.value.length));
  if (common < commonShareMin * Math.max(before.length, after.length)) {
    return unmarked;
  }
  return {
    before: runs
      .filter(({ added }) => !added)
      .map(({ value, removed }) => ({ text: value, changed: removed })),
    after: runs
      .filter(({ removed }) => !removed)
      .map(({ value, added }) => ({ text: value, changed: added })),
  };
}

/** Marks all from the first to the last different character, which is quick for a line of any length. */
function markChangedMiddle(before: readonly string[], after: readonly string[]): MarkedPair {
  const shorter = Math.min(before.length, after.length);
  let head = 0;
  while (head < shorter && before[head] === after[head]) head += 1;
  let tail = 0;
  while (head + tail < shorter && before.at(-1 - tail) === after.at(-1 - tail)) tail += 1;
  const toParts = (line: readonly string[]): TextPart[] =>
    [line.slice(0, head), line.slice(head, line.length - tail), line.slice(line.length - tail)]
      .map((characters, at) => ({ text: characters.join(""), changed: at === 1 }))
      .filter(({ text }) => text !== "");
  return { before: toParts(before), after: toParts(after) };
}
