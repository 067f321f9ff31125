import { splitCharacters } from "./display-text.ts";

/** A line of a diff; numbers count from 1 and are null on the side where the line isn't. */
export type TextDiffLine = {
  kind: "same" | "removed" | "added";
  beforeLine: number | null;
  afterLine: number | null;
  /** Parts of the line; the marked ones changed. */
  parts: readonly { text: string; marked: boolean }[];
  /** True for a last line without a line end, if the other side ends with one. */
  lacksLineEnd?: boolean;
  /** Spaces and tabs get symbols, because nothing else has changed. */
  showsSpaces?: boolean;
};
export type TextDiffHunk = { lines: readonly TextDiffLine[] };
type SplitRow = { before: TextDiffLine | null; after: TextDiffLine | null };

/** The rows for two columns, with removed lines beside the added ones that follow them. */
export function toSideBySideRows(lines: readonly TextDiffLine[]): SplitRow[] {
  const rows: SplitRow[] = [];
  // The first row of the current run of changes whose right half is still free.
  let free = 0;
  for (const line of lines) {
    const row = rows[free];
    if (line.kind === "same") {
      rows.push({ before: line, after: line });
      free = rows.length;
    } else if (line.kind === "removed") {
      // A removed line after an added one starts a new group.
      if (rows.length > 0 && rows.at(-1)?.before === null) free = rows.length;
      rows.push({ before: line, after: null });
    } else if (row !== undefined && row.after === null) {
      row.after = line;
      free += 1;
    } else {
      rows.push({ before: null, after: line });
      free = rows.length;
    }
  }
  return rows;
}

/** The number of equal lines hidden before this hunk. */
export function countHiddenLinesBefore(hunk: TextDiffHunk, previous: TextDiffHunk | undefined): number {
  const [first] = hunk.lines;
  const start = first?.beforeLine ?? first?.afterLine ?? 1;
  const side = first?.beforeLine === null ? "afterLine" : "beforeLine";
  const last = previous?.lines.reduce((number, line) => line[side] ?? number, 0) ?? 0;
  return Math.max(0, start - last - 1);
}

/** The first `linesMax` lines of all hunks, because the layout of many thousand rows takes seconds. */
export function limitHunkLines(hunks: readonly TextDiffHunk[], linesMax: number): readonly TextDiffHunk[] {
  const limitedHunks: TextDiffHunk[] = [];
  let remainingLines = linesMax;
  for (const hunk of hunks) {
    if (remainingLines <= 0) break;
    limitedHunks.push(
      hunk.lines.length <= remainingLines ? hunk : { lines: hunk.lines.slice(0, remainingLines) },
    );
    remainingLines -= hunk.lines.length;
  }
  return limitedHunks;
}

/** Equal lines, by their numbers in the later text. */
export type LineRange = { first: number; count: number };

/** Leaves out the equal lines that are more than `contextLines` away from a change, unless the user has unfolded them. */
export function foldUnchangedLines(
  { lines }: TextDiffHunk,
  contextLines: number,
  unfolded: readonly LineRange[] = [],
): TextDiffHunk[] {
  const isShown = lines.map(({ afterLine }) =>
    unfolded.some(
      ({ first, count }) => afterLine !== null && afterLine >= first && afterLine < first + count,
    ),
  );
  for (const [at, { kind }] of lines.entries()) {
    if (kind !== "same") isShown.fill(true, Math.max(0, at - contextLines), at + contextLines + 1);
  }
  const hunks: { lines: TextDiffLine[] }[] = [];
  for (const [at, line] of lines.entries()) {
    if (!isShown[at]) continue;
    if (!isShown[at - 1]) hunks.push({ lines: [] });
    hunks.at(-1)?.lines.push(line);
  }
  return hunks;
}

/** Both ends of a long text, and the number of characters between them. A very long line is as slow as many lines. */
export function cutMiddle(text: string, endChars: number): { head: string; hidden: number; tail: string } {
  const characters = splitCharacters(text);
  const hidden = characters.length - 2 * endChars;
  if (hidden <= 0) return { head: text, hidden: 0, tail: "" };
  return { head: characters.slice(0, endChars).join(""), hidden, tail: characters.slice(-endChars).join("") };
}
