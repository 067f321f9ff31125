import { diffTexts } from "#core/engine/archive/contract.ts";
import { formatBytes, formatNumber } from "../text/format.ts";
import { chooseValueForm, maskMark, maskPattern, type ReadableValue, toDisplayText } from "./display-text.ts";
import { describeLineEnds, detectLineEndStyle, dropCarriageReturns, type LineEnds } from "./line-ends.ts";
import type { TextDiffLine } from "./text-diff-rows.ts";
import { type DisplayedKeyValue, isSameValue, type ValuePair } from "./value-pair.ts";
import { fromBase64, indentJson } from "./value-view-text.ts";

type Comparison = {
  /** Sentences about what the lines don't show. */
  notes: string[];
  /** All lines of both values. null if there are none to compare. */
  lines: TextDiffLine[] | null;
};

const createNotesOnlyResult = (...notes: string[]): Comparison => ({ notes, lines: null });

/** How two values of a key differ. */
export function compareValues({ before, after }: ValuePair): Comparison {
  const lineEnds = describeLineEnds(detectValueLineEndStyle(before), detectValueLineEndStyle(after));
  const lineEndNotes = lineEnds === null ? [] : [lineEnds];
  if (before === null || after === null) return createNotesOnlyResult(...lineEndNotes);
  const { notes, lines } = compareContents(before, after);
  const from = before.entry.flags;
  const to = after.entry.flags;
  const flagNotes = from === to ? [] : [`Flags change from ${from} to ${to}.`];
  return { notes: [...notes, ...lineEndNotes, ...flagNotes], lines };
}

function detectValueLineEndStyle(side: DisplayedKeyValue | null): LineEnds {
  if (side === null || side.value.state === "closed" || chooseValueForm(side.value) === "binary")
    return "none";
  return detectLineEndStyle(toDisplayText(side.value));
}

function compareContents(before: DisplayedKeyValue, after: DisplayedKeyValue): Comparison {
  if (isSameValue({ before, after })) return createNotesOnlyResult("The value is the same.");
  const a = before.value;
  const b = after.value;
  if (a.state === "closed" && b.state === "closed") return createNotesOnlyResult("The values differ.");
  if (a.state === "closed" || b.state === "closed") return createNotesOnlyResult();
  if (a.isCut || b.isCut) return createNotesOnlyResult("The values are too large to compare.");
  if (chooseValueForm(a) !== "binary" && chooseValueForm(b) !== "binary") return compareTexts(a, b);
  const from = formatBytes(before.entry.valueBytes);
  const to = formatBytes(after.entry.valueBytes);
  const sizeNote = `Binary values differ (${from === to ? `${to} each` : `${from} and ${to}`}).`;
  // A mask shifts the bytes after it.
  if (a.state === "masked" || b.state === "masked") return createNotesOnlyResult(sizeNote);
  const offset = findFirstDifference(fromBase64(a.base64), fromBase64(b.base64));
  return createNotesOnlyResult(sizeNote, `The first difference is at offset 0x${offset.toString(16)}.`);
}

/** If one text has mixed line ends, both keep their CRs, or each line of the other would differ. */
function toComparableTexts(before: ReadableValue, after: ReadableValue): [string, string] {
  const a = toDisplayText(before);
  const b = toDisplayText(after);
  if (detectLineEndStyle(a) === "mixed" || detectLineEndStyle(b) === "mixed") return [a, b];
  return [dropCarriageReturns(a), dropCarriageReturns(b)];
}

function compareTexts(before: ReadableValue, after: ReadableValue): Comparison {
  const [a, b] = toComparableTexts(before, after);
  if (a === b) return createNotesOnlyResult(onlyLineEndsNote);
  const spacing = describeWhitespaceChange(a, b);
  const isJson = before.form === "json" && after.form === "json";
  const notes = spacing !== null ? [spacing] : isJson && isSameJson(a, b) ? [sameJsonNote] : [];
  if (isJson && notes.length === 0 && [a, b].some((text) => !text.trim().includes("\n"))) {
    const lines = diffLines(indentJson(a), indentJson(b));
    if (lines !== null) return { notes: ["The JSON is indented to show the changes."], lines };
  }
  const lines = diffLines(a, b);
  if (lines !== null) return { notes, lines: spacing === null ? lines : lines.map(showSpacesIfChanged) };
  const line = formatNumber(findFirstDifference(a.split("\n"), b.split("\n")) + 1);
  return createNotesOnlyResult(
    ...notes,
    `There are too many lines to compare. The first difference is in line ${line}.`,
  );
}

function diffLines(before: string, after: string): TextDiffLine[] | null {
  const diff = diffTexts(before, after, { contextLines: Number.POSITIVE_INFINITY });
  if (diff.kind !== "lines") return null;
  const doEndsDiffer = before.endsWith("\n") !== after.endsWith("\n");
  return diff.hunks
    .flatMap(({ lines }) => lines)
    .map((line) => ({
      kind: line.kind,
      beforeLine: line.before,
      afterLine: line.after,
      parts: extendHighlightsOverRedactions(
        line.parts.map(({ text, changed }) => ({ text, marked: changed })),
      ),
      lacksLineEnd: line.open && doEndsDiffer,
    }));
}

function describeWhitespaceChange(a: string, b: string): string | null {
  const isSameWithout = (pattern: RegExp): boolean => a.replace(pattern, "") === b.replace(pattern, "");
  // JavaScript counts a byte order mark as a space.
  if (!isSameWithout(/[^\S\ufeff]/g)) return null;
  if (isSameWithout(/[\r\n]/g)) return onlyLineEndsNote;
  return isSameWithout(/[^\S\r\n]/g) ? "Only spaces or tabs differ." : "Only spaces and line ends differ.";
}

const onlyLineEndsNote = "Only line ends differ.";
const sameJsonNote = "Only the formatting or the order of fields differs.";

/** The limit of zero stops before the lines of different texts are compared. */
const isSameJson = (a: string, b: string): boolean =>
  diffTexts(a, b, { pretty: true, charactersMax: 0 }).kind === "lines";

const showSpacesIfChanged = (line: TextDiffLine): TextDiffLine => ({
  ...line,
  showsSpaces: line.kind !== "same",
});

function findFirstDifference<Item>(a: ArrayLike<Item>, b: ArrayLike<Item>): number {
  let at = 0;
  while (at < a.length && a[at] === b[at]) at += 1;
  return at;
}

type Parts = TextDiffLine["parts"];

/** A comparison of words can end a changed part inside a mask. This marks each such mask as a whole. */
function extendHighlightsOverRedactions(parts: Parts): Parts {
  if (!parts.some(({ text }) => text.includes(maskMark))) return parts;
  const line = parts.map(({ text }) => text).join("");
  const isMarked = parts.flatMap(({ text, marked }) => Array<boolean>(text.length).fill(marked));
  for (const { index, 0: mask } of line.matchAll(maskPattern)) {
    const end = index + mask.length;
    if (isMarked.slice(index, end).includes(true)) isMarked.fill(true, index, end);
  }
  const wholeParts: Parts[number][] = [];
  for (let start = 0, end = 0; start < line.length; start = end) {
    const marked = isMarked[start] === true;
    const next = isMarked.indexOf(!marked, start);
    end = next < 0 ? line.length : next;
    wholeParts.push({ text: line.slice(start, end), marked });
  }
  return wholeParts;
}
