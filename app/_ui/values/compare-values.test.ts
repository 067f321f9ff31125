import * as fc from "fast-check";
import { expect, it } from "vitest";
import { classifyValueBytes } from "#core/engine/archive/compare/index.ts";
import { compareValues } from "./compare-values.ts";
import { maskMark } from "./display-text.ts";
import type { TextDiffLine } from "./text-diff-rows.ts";
import type { DisplayedKeyValue } from "./value-pair.ts";

function open(text: string, { flags = "0", isCut = false } = {}): DisplayedKeyValue {
  const bytes = Buffer.from(text);
  return {
    entry: { valueBytes: bytes.length, flags },
    value: {
      state: "open",
      base64: bytes.toString("base64"),
      isCut,
      isNil: false,
      form: classifyValueBytes(bytes),
    },
  };
}

const redacted = (fingerprint: string): DisplayedKeyValue => ({
  entry: { valueBytes: 3, flags: "0" },
  value: { state: "closed", rule: "*password*", bytes: 3, fingerprint },
});
const compare = (before: string, after: string) =>
  compareValues({ before: open(before), after: open(after) });
const joinParts = ({ parts }: TextDiffLine): string => parts.map(({ text }) => text).join("");

it("the numbered lines are the whole value on each side", async () => {
  const someLines = fc.array(fc.constantFrom("a: 1", "a: 2", "  b", "größe 🦊", "c\rd", ""), {
    maxLength: 30,
  });
  await fc.assert(
    fc.property(someLines, someLines, (a, b) => {
      const [before, after] = [
        [...a, "old"],
        [...b, "new"],
      ];
      const lines = compare(before.join("\n"), after.join("\n")).lines ?? [];
      expect(lines.filter((line) => line.beforeLine !== null).map(joinParts)).toEqual(before);
      expect(lines.filter((line) => line.afterLine !== null).map(joinParts)).toEqual(after);
    }),
  );
});

it.each([
  ["a b", "a\tb ", "Only spaces or tabs differ.", ["a b", "a\tb "]],
  ["a\n", "a\r\n", "Only line ends differ. Line ends change from LF to CRLF.", undefined],
  ["a\r\n1\r\n", "a\n2\n", "Line ends change from CRLF to LF.", ["a", "1", "2"]],
  ["a\r\n1\r\n", "a\r\n2\r\n", "Line ends are CRLF.", ["a", "1", "2"]],
  ["a\r\n1\r\n", "a\r\n2\n", "Line ends change from CRLF to mixed.", ["a\r", "1\r", "2"]],
  ["a ", "a\n", "Only spaces and line ends differ.", ["a ", "a"]],
  ["a", "\ufeffa", "", ["a", "\ufeffa"]],
  ["[1,2]", "[1, 2]", "Only spaces or tabs differ.", ["[1,2]", "[1, 2]"]],
  [
    '{"a":1,"b":2}',
    '{"b":2,"a":1}',
    "Only the formatting or the order of fields differs.",
    ['{"a":1,"b":2}', '{"b":2,"a":1}'],
  ],
  ["[1]", "[2]", "The JSON is indented to show the changes.", ["[", "  1", "  2", "]"]],
  ["a\0b", "a\0cd", "Binary values differ (3 B and 4 B). The first difference is at offset 0x2.", undefined],
  ["a", "a", "The value is the same.", undefined],
])("%j and %j get a readable comparison", (before, after, note, texts) => {
  const { notes, lines } = compare(before, after);
  expect([notes.join(" "), lines?.map(joinParts)]).toEqual([note, texts]);
});

it("spaces only get symbols if nothing else has changed", () => {
  expect(compare("a\nb", "a\nb ").lines?.map((line) => line.showsSpaces)).toEqual([false, true, true]);
  expect(compare("b", "c ").lines?.some((line) => line.showsSpaces)).toBe(false);
});

it.each([0, 5_000])(
  "a changed secret is marked as a whole after %i characters, and an equal one isn't",
  (length) => {
    const start = `${"x".repeat(length)} the password is `;
    const masked = (fingerprint: string): DisplayedKeyValue => ({
      entry: { valueBytes: 9, flags: "0" },
      value: {
        state: "masked",
        maskedBase64: Buffer.from(`${start}••••••••\n••••••••`).toString("base64"),
        masks: [
          { offset: start.length, fingerprint },
          { offset: start.length + 25, fingerprint: "cccccccccccc" },
        ],
        secrets: 2,
        fingerprint,
        isCut: false,
        form: "text",
      },
    });
    const { lines } = compareValues({ before: masked("aaaaaa1aaaaa"), after: masked("aaaaaa2aaaaa") });
    expect(lines?.map(({ parts }) => parts.find(({ marked }) => marked)?.text)).toEqual([
      `${maskMark}aaaaaa1aaaaa`,
      `${maskMark}aaaaaa2aaaaa`,
      undefined,
    ]);
  },
);

it("says which side lacks the last line end", () => {
  expect(compare("131", "131\n").lines?.map((line) => line.lacksLineEnd)).toEqual([true, false]);
});

it("finds the change in 512 KiB on one line, and keeps its characters whole", () => {
  const half = "x".repeat(256 * 1024 - 2);
  const { lines } = compare(`${half}🦊${half}`, `${half}🦋${half}`);
  expect(lines?.map(({ parts }) => parts.find(({ marked }) => marked)?.text)).toEqual(["🦊", "🦋"]);
});

it("names the first different line if there are too many to compare", () => {
  const start = "x\n".repeat(30_000);
  expect(compare(`${start}a`, `${start}b`).notes.join()).toContain("line 30,001");
});

it.each([
  [
    "cut values aren't called the same",
    open("a", { isCut: true }),
    open("a", { isCut: true }),
    ["The values are too large to compare."],
  ],
  [
    "flags are named",
    open("a"),
    open("a", { flags: "7" }),
    ["The value is the same.", "Flags change from 0 to 7."],
  ],
  ["equal secrets are called the same", redacted("1"), redacted("1"), ["The value is the same."]],
  ["secrets of one size can differ", redacted("1"), redacted("2"), ["The values differ."]],
  ["one secret side leaves no lines", redacted("1"), open("abc"), []],
])("%s", (_, before, after, notes) => {
  expect(compareValues({ before, after })).toEqual({ notes, lines: null });
});
