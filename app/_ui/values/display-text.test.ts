import * as fc from "fast-check";
import { expect, it } from "vitest";
import { classifyValueBytes } from "#core/engine/archive/compare/index.ts";
import {
  chooseValueForm,
  type ReadableValue,
  toCopiedText,
  toDisplayText,
  toHexCells,
  wrapIntoNumberedLines,
} from "./display-text.ts";
import { formatHexLine } from "./value-view-text.ts";

const open = (bytes: Buffer): ReadableValue => ({
  state: "open",
  base64: bytes.toString("base64"),
  isCut: false,
  isNil: false,
  form: classifyValueBytes(bytes),
});

const masked: ReadableValue = {
  state: "masked",
  maskedBase64: Buffer.from("pw=••••••••\n").toString("base64"),
  masks: [{ offset: 3, fingerprint: "0123456789ab" }],
  secrets: 1,
  fingerprint: "ba9876543210",
  isCut: false,
  form: "text",
};

it.each([
  ["Latin-1", "name=M\xfcller", "text", "name=M\\xFCller"],
  ["GBK", "# \xc5\xe4\xd6\xc3\nport=80", "text", "# \\xC5\\xE4\\xD6\\xC3\nport=80"],
  ["UTF-8 with one other byte", "gr\xc3\xb6\xc3\x9fe \xe4", "text", "größe \\xE4"],
  ["mostly invalid bytes", "\xff\xfe\xfda", "binary", "\\xFF\\xFE\\xFDa"],
  ["a control character", "name=\xfc\0", "binary", "name=\\xFC\0"],
])("%s is shown in its form", (_, bytes, form, text) => {
  const value = open(Buffer.from(bytes, "latin1"));
  expect([chooseValueForm(value), toCopiedText(toDisplayText(value))]).toEqual([form, text]);
});

it("the text of any value stands for exactly its bytes", async () => {
  const toBytes = (character: string): Buffer =>
    /[\udc80-\udcff]/u.test(character) ? Buffer.of(character.charCodeAt(0) & 0xff) : Buffer.from(character);
  await fc.assert(
    fc.property(fc.uint8Array(), fc.string({ unit: "binary" }), (bytes, text) => {
      const value = Buffer.concat([bytes, Buffer.from(text)]);
      expect(Buffer.concat([...toDisplayText(open(value))].map(toBytes))).toEqual(value);
    }),
  );
});

it("a text is cut into lines, and long lines into pieces with whole characters and masks", () => {
  expect(wrapIntoNumberedLines("ab\ncdefg\n", 3)).toEqual([
    { text: "ab", number: 1 },
    { text: "cde", number: 2 },
    { text: "fg", number: null },
    { text: "", number: 3 },
  ]);
  expect(wrapIntoNumberedLines("ab🦊c", 3).map(({ text }) => text)).toEqual(["ab🦊", "c"]);
  expect(wrapIntoNumberedLines(toDisplayText(masked), 2).map(({ text }) => toCopiedText(text))).toEqual([
    "pw",
    "=••••••••",
    "",
  ]);
});

it("a hex dump doesn't show the bytes of a mask as the value's", () => {
  expect(formatHexLine(toHexCells(masked), 0, 12)).toBe(
    "000000  70 77 3d •• •• •• •• ••  •• •• •• 0a  pw=••••••••·",
  );
});
