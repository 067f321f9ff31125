import { diffArrays, diffWordsWithSpace } from "diff";
import type { TextDiffHunk, TextDiffLine } from "#app/_ui/values/text-diff-rows.ts";
import { type FieldLine, toFieldLines } from "./change-lines.ts";

type Fields = Readonly<Record<string, unknown>>;
type ChangeDiff = {
  hunks: readonly TextDiffHunk[];
  /** The number of added, removed or changed fields. */
  changed: number;
};
type Run = { removed: FieldLine[]; added: FieldLine[] };
type Parts = TextDiffLine["parts"];

/** Compares two records line by line. Their fields have the same order, so changed ones are adjacent. */
export function diffAuditFields(before: Fields | null, after: Fields | null): ChangeDiff {
  const a = toFieldLines(before);
  const b = toFieldLines(after);
  const lines: TextDiffLine[] = [];
  const at = { before: 1, after: 1 };
  let run: Run = { removed: [], added: [] };
  let changed = 0;

  function flushChangedLines() {
    changed += Math.max(run.removed.filter(isField).length, run.added.filter(isField).length);
    lines.push(...pairChangedLines(run, at));
    run = { removed: [], added: [] };
  }

  const changes = diffArrays(a, b, { comparator: (left, right) => left.text === right.text });
  for (const change of changes) {
    if (change.removed) run.removed.push(...change.value);
    else if (change.added) run.added.push(...change.value);
    else {
      flushChangedLines();
      for (const { text } of change.value) {
        lines.push({
          kind: "same",
          beforeLine: at.before,
          afterLine: at.after,
          parts: toUnmarkedParts(text),
        });
        at.before += 1;
        at.after += 1;
      }
    }
  }
  flushChangedLines();
  return { hunks: lines.length === 0 ? [] : [{ lines }], changed };
}

/** Pairs the lines of changed fields as long as both sides have one. */
function pairChangedLines({ removed, added }: Run, at: { before: number; after: number }): TextDiffLine[] {
  const lines: TextDiffLine[] = [];
  for (let index = 0; index < Math.max(removed.length, added.length); index += 1) {
    const old = removed[index]?.text;
    const now = added[index]?.text;
    const marked = markChangedText(old, now);
    if (old !== undefined) {
      lines.push({ kind: "removed", beforeLine: at.before, afterLine: null, parts: marked.before });
      at.before += 1;
    }
    if (now !== undefined) {
      lines.push({ kind: "added", beforeLine: null, afterLine: at.after, parts: marked.after });
      at.after += 1;
    }
  }
  return lines;
}

/** Only compares words within the same field. */
function markChangedText(
  before: string | undefined,
  after: string | undefined,
): { before: Parts; after: Parts } {
  const name = getFieldNamePrefix(before);
  if (before === undefined || after === undefined || name !== getFieldNamePrefix(after)) {
    return { before: toUnmarkedParts(before ?? ""), after: toUnmarkedParts(after ?? "") };
  }
  const words = diffWordsWithSpace(before.slice(name.length), after.slice(name.length));
  return {
    before: [
      ...toUnmarkedParts(name),
      ...words.filter((word) => !word.added).map((word) => ({ text: word.value, marked: word.removed })),
    ],
    after: [
      ...toUnmarkedParts(name),
      ...words.filter((word) => !word.removed).map((word) => ({ text: word.value, marked: word.added })),
    ],
  };
}

const isField = (line: FieldLine) => !line.heading;
const toUnmarkedParts = (text: string): Parts => [{ text, marked: false }];
/** The indentation, the name and the colon; of an item of a list, up to its dash. */
const getFieldNamePrefix = (line: string | undefined): string =>
  /^ *(?:- |[^:]*: ?)/.exec(line ?? "")?.[0] ?? "";
