import { z } from "zod";
import { diffTexts, type TextDiffResult } from "#core/engine/archive/compare/index.ts";
import { defineOperation } from "#core/engine/db/index.ts";
import { type ValueDifference, valueDifference } from "#core/inspect/comparisons/contract.ts";
import type { createComparisonOperations } from "#core/inspect/comparisons/index.ts";

/** A line of a text difference: numbers are of A and of B, null where the line isn't there. */
const diffLine = z.object({
  kind: z.enum(["same", "removed", "added"]),
  beforeLine: z.number().nullable(),
  afterLine: z.number().nullable(),
  /** Parts of the line. Differing words are `marked`. */
  parts: z.array(z.object({ text: z.string(), marked: z.boolean() })),
});
type DiffLine = z.infer<typeof diffLine>;

const output = valueDifference.extend({
  /** null if a side is redacted or binary, or if there are too many lines to compare. */
  text: z
    .object({ form: z.enum(["json", "text"]), hunks: z.array(z.object({ lines: z.array(diffLine) })) })
    .nullable(),
  /** Why there is no text, as a sentence, or null. */
  without: z.string().nullable(),
});
type WithLines = z.infer<typeof output>;

/** Pages compare the two values themselves. */
export function createReleasedValueOperations(today: ReturnType<typeof createComparisonOperations>) {
  const { whileWaiting: _value, ...value } = today["comparisons.value"];
  const { whileWaiting: _reveal, ...reveal } = today["comparisons.reveal"];
  return {
    "comparisons.value": defineOperation({
      ...value,
      output,
      run: async (...call) => addLineDiff(await value.run(...call)),
    }),
    "comparisons.reveal": defineOperation({
      ...reveal,
      output,
      run: async (...call) => addLineDiff(await reveal.run(...call)),
    }),
  };
}

export const addLineDiff = ({ before, after }: ValueDifference): WithLines => ({
  before,
  after,
  ...buildLineDiff(before, after),
});

/** Larger values are not compared line by line, because this blocks other requests. */
const shownDiff = { pretty: true, charactersMax: 256 * 1024, linesMax: 5_000 };

function buildLineDiff(
  before: ValueDifference["before"],
  after: ValueDifference["after"],
): Pick<WithLines, "text" | "without"> {
  const sides = [before, after].filter((side) => side !== null);
  const closed = sides.find((side) => side.value.state === "closed");
  if (closed !== undefined) {
    return { text: null, without: `Redacted because the key name matches ${closed.entry.closed}` };
  }
  if (sides.some((side) => side.value.state === "masked"))
    return { text: null, without: "There is no line-by-line diff for masked values." };
  const texts = sides.map(({ value }) => (value.state === "open" ? value : null));
  if (texts.some((value) => value === null || value.form === "binary"))
    return { text: null, without: "There is no line-by-line diff for binary values." };
  if (texts.some((value) => value?.isCut))
    return { text: null, without: "The values are too large for a line-by-line diff." };
  const decodeSideText = (side: ValueDifference["before"]) =>
    side?.value.state === "open" ? Buffer.from(side.value.base64, "base64").toString("utf8") : "";
  const diff = diffTexts(decodeSideText(before), decodeSideText(after), shownDiff);
  const hunks = toTextHunks(diff);
  if ("without" in hunks) return { text: null, without: hunks.without };
  const isJson = diff.kind === "lines" && diff.pretty;
  return { text: { form: isJson ? "json" : "text", hunks: hunks.hunks }, without: null };
}

/** The hunks, or a sentence that explains why there are none. */
function toTextHunks(diff: TextDiffResult): { hunks: { lines: DiffLine[] }[] } | { without: string } {
  switch (diff.kind) {
    case "too-large":
      return { without: "The values are too large for a line-by-line diff." };
    case "too-different":
      return { without: "The values are too different for a line-by-line diff." };
    case "lines":
      if (diff.hunks.length === 0) return { without: "Only the formatting or the order of fields differs." };
      return { hunks: diff.hunks.map(({ lines }) => ({ lines: lines.map(toLine) })) };
    default:
      return diff satisfies never;
  }
}

type EngineLine = Extract<TextDiffResult, { kind: "lines" }>["hunks"][number]["lines"][number];

function toLine({ kind, before, after, parts }: EngineLine): DiffLine {
  return {
    kind,
    beforeLine: before,
    afterLine: after,
    parts: parts.map((part) => ({ text: part.text, marked: part.changed })),
  };
}
