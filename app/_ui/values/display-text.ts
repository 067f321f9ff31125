// Turns a value into the text that pages compare and show. That text marks masks and invalid bytes with lone
// surrogates, which no decoded value contains, so a value can't imitate them.
import type { KeyValue } from "#core/inspect/contents/contract.ts";
import { maskText } from "#core/inspect/contents/names.ts";
import { decodeUtf8Lossy, fromBase64, type ValueForm } from "./value-view-text.ts";

export type ReadableValue = Exclude<KeyValue["value"], { state: "closed" }>;

/** A mask is this mark and its fingerprint, so a line with a changed secret differs. */
export const maskMark = "\udc00";
export const maskPattern = /\udc00[0-9a-f]{12}/gu;
/** An invalid byte is this code plus the byte. */
const invalidByteBase = 0xdc00;
export const invalidBytesPattern = /[\udc80-\udcff]+/gu;

const maskBytes = new TextEncoder().encode(maskText).length;

/** The bytes between the masks, each with the fingerprint of the mask that follows. */
function splitAtMasks(value: ReadableValue): { bytes: Uint8Array; fingerprint: string | null }[] {
  if (value.state === "open") return [{ bytes: fromBase64(value.base64), fingerprint: null }];
  const bytes = fromBase64(value.maskedBase64);
  let start = 0;
  const pieces = value.masks.map(({ offset, fingerprint }) => {
    const piece = { bytes: bytes.subarray(start, offset), fingerprint };
    start = offset + maskBytes;
    return piece;
  });
  return [...pieces, { bytes: bytes.subarray(start), fingerprint: null }];
}

export function toDisplayText(value: ReadableValue): string {
  return splitAtMasks(value)
    .map(
      ({ bytes, fingerprint }) =>
        decodeUtf8KeepingInvalidBytes(bytes) + (fingerprint === null ? "" : maskMark + fingerprint),
    )
    .join("");
}

/** One valid character of UTF-8 with several bytes, or else one invalid byte. */
const highBytes =
  /([\xc2-\xdf][\x80-\xbf]|(?:\xe0[\xa0-\xbf]|\xed[\x80-\x9f]|[\xe1-\xec\xee\xef][\x80-\xbf])[\x80-\xbf]|(?:\xf0[\x90-\xbf]|\xf4[\x80-\x8f]|[\xf1-\xf3][\x80-\xbf])[\x80-\xbf]{2})|[\x80-\xff]/g;

function decodeUtf8KeepingInvalidBytes(bytes: Uint8Array): string {
  const text = decodeUtf8Lossy(bytes);
  if (!text.includes("\ufffd")) return text;
  return Array.from(bytes, (byte) => String.fromCharCode(byte))
    .join("")
    .replace(highBytes, (invalid: string, valid: string | undefined) =>
      valid === undefined
        ? String.fromCharCode(invalidByteBase + invalid.charCodeAt(0))
        : decodeUtf8Lossy(Uint8Array.from(valid, (byte) => byte.charCodeAt(0))),
    );
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: these are what it looks for.
const binaryControls = /[\x00-\x08\x0b\x0e-\x1f\x7f]/;

/** The server calls all invalid UTF-8 binary. Without control characters, it is usually a text in Latin-1 or GBK. */
export function chooseValueForm(value: ReadableValue): ValueForm {
  if (value.form !== "binary") return value.form;
  if (splitAtMasks(value).some(({ bytes }) => binaryControls.test(decodeUtf8Lossy(bytes)))) return "binary";
  const text = toDisplayText(value);
  return text.replace(invalidBytesPattern, "").length * 2 >= text.length ? "text" : "binary";
}

/** Replaces each mask by its dots, and each invalid byte by an escape such as `\xFC`. */
export function toCopiedText(text: string): string {
  const toEscape = (byte: string): string =>
    `\\x${(byte.charCodeAt(0) - invalidByteBase).toString(16).toUpperCase()}`;
  return text
    .replace(maskPattern, maskText)
    .replace(invalidBytesPattern, (bytes) => [...bytes].map(toEscape).join(""));
}

/** The characters of a text, with each mask as one. */
export function splitCharacters(text: string): string[] {
  return text.match(new RegExp(`${maskPattern.source}|.`, "gsu")) ?? [];
}

/** Splits text into lines, and long lines into parts: the layout of a megabyte in one line takes minutes. */
export function wrapIntoNumberedLines(
  text: string,
  charsMax: number,
): { text: string; number: number | null }[] {
  const lines: { text: string; number: number | null }[] = [];
  const pieces = new RegExp(`(?:${maskPattern.source}|.){1,${charsMax}}`, "gsu");
  for (const [index, line] of text.split("\n").entries()) {
    for (const [part, piece] of (line.match(pieces) ?? [""]).entries()) {
      lines.push({ text: piece, number: part === 0 ? index + 1 : null });
    }
  }
  return lines;
}

/** The bytes of a value for a hex dump, in which a mask is eight cells of -1. */
export function toHexCells(value: ReadableValue): Int16Array {
  const pieces = splitAtMasks(value);
  const count = pieces.reduce((sum, { bytes }) => sum + bytes.length + maskText.length, -maskText.length);
  const cells = new Int16Array(count).fill(-1);
  let offset = 0;
  for (const { bytes } of pieces) {
    cells.set(bytes, offset);
    offset += bytes.length + maskText.length;
  }
  return cells;
}
