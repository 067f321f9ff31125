// Compares two texts line by line and word by word. Browser-safe.
import { toPrettyJson } from "./json-text.ts";
import { type LinePair, matchLines } from "./line-matches.ts";
import { markChangedTokens, type TextPart, toWholeLineParts } from "./word-differences.ts";

/** `before` and `after` are line numbers from 1; null on the side where the line is not. */
export type DiffLine = {
  readonly kind: "same" | "removed" | "added";
  readonly before: number | null;
  readonly after: number | null;
  /** The line without its line feed, in parts of which some changed. */
  readonly parts: readonly TextPart[];
  /** True for a last line that no line feed ends. */
  readonly open: boolean;
};

/** Changed lines with the lines around them. Removed lines come before added ones. */
export type DiffHunk = {
  readonly beforeStart: number;
  readonly beforeLines: number;
  readonly afterStart: number;
  readonly afterLines: number;
  readonly lines: readonly DiffLine[];
};

export type TextDiffResult =
  | {
      readonly kind: "lines";
      /** Whether both were JSON and were formatted before the comparison. */
      readonly pretty: boolean;
      /** Empty if nothing differs. With `pretty`, the layout or the order of names can still differ. */
      readonly hunks: readonly DiffHunk[];
      readonly removed: number;
      readonly added: number;
    }
  | {
      /** `too-large`: not compared; `too-different`: given up. Both are known to differ. */
      readonly kind: "too-large" | "too-different";
    };

type DiffTextOptions = {
  /** Compares pretty forms where both texts are JSON. */
  readonly pretty?: boolean;
  /** Unchanged lines around a change. Default: 3. */
  readonly contextLines?: number;
  readonly charactersMax?: number;
  readonly linesMax?: number;
};

const defaults = { contextLines: 3, charactersMax: 1024 * 1024, linesMax: 20_000 };
/** The maximum number of changed words in all lines together. */
const editsMax = 4_000;

/** Compares two texts. This takes up to 1.5 s, so compare large values in a worker thread. */
export function diffTexts(before: string, after: string, options: DiffTextOptions = {}): TextDiffResult {
  const { contextLines, charactersMax, linesMax } = { ...defaults, ...options };
  const [a, b, pretty] = prettifyIfJson(before, after, options.pretty === true);
  if (a === b) {
    return { kind: "lines", pretty, hunks: [], removed: 0, added: 0 };
  }
  if (Math.max(a.length, b.length) > charactersMax) {
    return { kind: "too-large" };
  }
  const linesA = toLines(a);
  const linesB = toLines(b);
  if (Math.max(linesA.length, linesB.length) > linesMax) {
    return { kind: "too-large" };
  }
  const pairs = matchLines(linesA, linesB);
  if (pairs === null) {
    return { kind: "too-different" };
  }
  const lines = toDiffLines(linesA, linesB, pairs);
  const count = (kind: DiffLine["kind"]) => lines.filter((line) => line.kind === kind).length;
  return {
    kind: "lines",
    pretty,
    hunks: toHunks(lines, contextLines),
    removed: count("removed"),
    added: count("added"),
  };
}

function prettifyIfJson(before: string, after: string, pretty: boolean): [string, string, boolean] {
  const isSmall = Math.max(before.length, after.length) <= defaults.charactersMax;
  const a = pretty && isSmall ? toPrettyJson(before) : null;
  const b = a === null ? null : toPrettyJson(after);
  return a === null || b === null ? [before, after, false] : [a, b, true];
}

/** Lines with their line feeds, so that a last line without one differs. */
function toLines(text: string): string[] {
  return text.match(/[^\n]*\n|[^\n]+$/g) ?? [];
}

function toDiffLines(
  linesA: readonly string[],
  linesB: readonly string[],
  pairs: readonly LinePair[],
): DiffLine[] {
  const lines: DiffLine[] = [];
  const budget = { edits: editsMax };
  let a = 0;
  let b = 0;
  for (const [endA, endB] of [...pairs, [linesA.length, linesB.length] as const]) {
    const removed = linesA.slice(a, endA);
    const added = linesB.slice(b, endB);
    const marked = markChangedTokens(removed, added, budget);
    for (const [at, text] of removed.entries()) {
      lines.push(createDiffLine("removed", a + at + 1, null, text, marked.removed[at]));
    }
    for (const [at, text] of added.entries()) {
      lines.push(createDiffLine("added", null, b + at + 1, text, marked.added[at]));
    }
    const same = linesA[endA];
    if (same !== undefined) {
      lines.push(createDiffLine("same", endA + 1, endB + 1, same, toWholeLineParts(same, false)));
    }
    a = endA + 1;
    b = endB + 1;
  }
  return lines;
}

function createDiffLine(
  kind: DiffLine["kind"],
  before: number | null,
  after: number | null,
  text: string,
  parts: readonly TextPart[] = [],
): DiffLine {
  return { kind, before, after, parts, open: !text.endsWith("\n") };
}

function toHunks(lines: readonly DiffLine[], contextLines: number): DiffHunk[] {
  const hunks: DiffHunk[] = [];
  let from = -1;
  let lastChange = -1;
  const pushCurrentHunk = (end: number): void => {
    if (from >= 0) {
      hunks.push(toHunk(lines, from, Math.min(end, lastChange + contextLines + 1)));
    }
  };
  for (const [at, line] of lines.entries()) {
    if (line.kind === "same") {
      continue;
    }
    if (from < 0 || at - lastChange > 2 * contextLines + 1) {
      pushCurrentHunk(lines.length);
      from = Math.max(0, at - contextLines);
    }
    lastChange = at;
  }
  pushCurrentHunk(lines.length);
  return hunks;
}

function toHunk(allLines: readonly DiffLine[], from: number, to: number): DiffHunk {
  const lines = allLines.slice(from, to);
  const findStartLineNumber = (side: "before" | "after"): number => {
    const first = lines.find((line) => line[side] !== null);
    if (first !== undefined) {
      return first[side] ?? 0;
    }
    const previous = allLines.slice(0, from).findLast((line) => line[side] !== null);
    return (previous?.[side] ?? 0) + 1;
  };
  return {
    beforeStart: findStartLineNumber("before"),
    beforeLines: lines.filter((line) => line.before !== null).length,
    afterStart: findStartLineNumber("after"),
    afterLines: lines.filter((line) => line.after !== null).length,
    lines,
  };
}
