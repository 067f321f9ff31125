import { isUtf8 } from "node:buffer";
import { classifyValueBytes } from "#core/engine/archive/compare/index.ts";
import { type Fingerprinter, findSecrets, type TextSpan } from "#core/engine/archive/redaction/index.ts";
import { type MaskedValue, maskText, shownValueBytesMax } from "./contract.ts";

const maskBytes = Buffer.from(maskText);

/** Reads any bytes as a text from which the same bytes can be written again. */
function decodeLosslessly(value: Uint8Array): { text: string; encoding: BufferEncoding } {
  const bytes = Buffer.from(value.buffer, value.byteOffset, value.length);
  // PowerShell and Notepad save UTF-16 with this mark.
  const isUtf16 = bytes[0] === 0xff && bytes[1] === 0xfe && bytes.length % 2 === 0;
  const encoding = isUtf16 ? "utf16le" : isUtf8(bytes) ? "utf8" : "latin1";
  return { text: bytes.toString(encoding), encoding };
}

export function containsSecret(value: Uint8Array): boolean {
  return findSecrets(decodeLosslessly(value).text).length > 0;
}

/**
 * Replaces the secrets inside a value, or returns null if it has none. Each line of a secret gets its own mask, so the
 * lines keep their numbers. The value is only cut afterwards, because half of a secret may not look like one.
 */
export function maskValue(value: Uint8Array, computeFingerprint: Fingerprinter): MaskedValue | null {
  const { text, encoding } = decodeLosslessly(value);
  const secrets = findSecrets(text);
  if (secrets.length === 0) return null;
  const pieces: Buffer[] = [];
  const masks: MaskedValue["masks"] = [];
  let length = 0;
  let copiedUntil = 0;
  let isCut = false;
  for (const [start, end] of splitSpansByLine(text, secrets)) {
    const readable = Buffer.from(text.slice(copiedUntil, start), encoding);
    pieces.push(readable);
    length += readable.length;
    isCut = length + maskBytes.length > shownValueBytesMax;
    if (isCut) break;
    masks.push({
      offset: length,
      fingerprint: computeFingerprint(Buffer.from(text.slice(start, end), encoding)),
    });
    pieces.push(maskBytes);
    length += maskBytes.length;
    copiedUntil = end;
  }
  if (!isCut) pieces.push(Buffer.from(text.slice(copiedUntil), encoding));
  const masked = Buffer.concat(pieces);
  const shownBytes = masked.subarray(0, shownValueBytesMax);
  return {
    state: "masked",
    maskedBase64: shownBytes.toString("base64"),
    masks,
    secrets: secrets.length,
    fingerprint: computeFingerprint(value),
    isCut: isCut || shownBytes.length < masked.length,
    form: classifyValueBytes(shownBytes),
  };
}

/** The lines of each span, without their indentation and their line ends. */
function* splitSpansByLine(text: string, spans: readonly TextSpan[]): Generator<TextSpan> {
  for (const [start, end] of spans) {
    const secret = text.slice(start, end);
    for (const line of secret.matchAll(/(?:^|(?![ \t]))[^\r\n]+/g)) {
      yield [start + line.index, start + line.index + line[0].length];
    }
  }
}
