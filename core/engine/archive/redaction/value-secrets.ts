import { isUtf8 } from "node:buffer";
import { findSecrets } from "./find-secrets.ts";
import type { TextSpan } from "./secret-shapes.ts";

type ValueSecrets = {
  /** Each line of a secret is its own part, so that the lines keep their numbers if it is replaced. */
  parts: Iterable<{ readable: Buffer; secret: Buffer }>;
  /** What follows the last secret. */
  readRest: () => Buffer;
  count: number;
  encoding: BufferEncoding;
};

/** Splits the value of a key at the secrets inside it, or returns null if it has none. */
export function splitValueAtSecrets(value: Uint8Array): ValueSecrets | null {
  const { text, encoding } = decodeLosslessly(value);
  const secrets = findSecrets(text);
  if (secrets.length === 0) return null;
  let splitUntil = 0;
  function* splitText() {
    for (const [start, end] of splitSpansByLine(text, secrets)) {
      const readable = Buffer.from(text.slice(splitUntil, start), encoding);
      splitUntil = end;
      yield { readable, secret: Buffer.from(text.slice(start, end), encoding) };
    }
  }
  const readRest = () => Buffer.from(text.slice(splitUntil), encoding);
  return { parts: splitText(), readRest, count: secrets.length, encoding };
}

/** Reads any bytes as a text from which the same bytes can be written again. */
function decodeLosslessly(value: Uint8Array): { text: string; encoding: BufferEncoding } {
  const bytes = Buffer.from(value.buffer, value.byteOffset, value.length);
  // PowerShell and Notepad save UTF-16 with this mark.
  const isUtf16 = bytes[0] === 0xff && bytes[1] === 0xfe && bytes.length % 2 === 0;
  const encoding = isUtf16 ? "utf16le" : isUtf8(bytes) ? "utf8" : "latin1";
  return { text: bytes.toString(encoding), encoding };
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
