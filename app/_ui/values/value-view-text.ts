export type ValueForm = "json" | "text" | "binary";

export function fromBase64(base64: string): Uint8Array<ArrayBuffer> {
  const binary = atob(base64);
  const bytes = new Uint8Array(binary.length);
  for (let at = 0; at < binary.length; at++) bytes[at] = binary.charCodeAt(at);
  return bytes;
}

/** Invalid UTF-8 becomes U+FFFD, so any value can be shown as text. */
export function decodeUtf8Lossy(bytes: Uint8Array): string {
  return new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes);
}

/** Indents JSON by changing only white space. JSON.parse would lose digits of numbers and repeated names. */
export function indentJson(text: string): string {
  const tokens = text.match(/"(?:[^"\\]|\\.)*"|[{}[\],:]|[^\s{}[\],:"]+/g) ?? [];
  let depth = 0;
  let pretty = "";
  const formatLineBreak = () => `\n${"  ".repeat(Math.min(depth, indentsMax))}`;
  for (const [at, token] of tokens.entries()) {
    if (token === "{" || token === "[") {
      depth += 1;
      pretty += isClosingBracket(tokens[at + 1]) ? token : token + formatLineBreak();
    } else if (isClosingBracket(token)) {
      depth -= 1;
      pretty += isOpeningBracket(tokens[at - 1]) ? token : formatLineBreak() + token;
    } else if (token === ",") pretty += token + formatLineBreak();
    else pretty += token === ":" ? ": " : token;
  }
  return pretty;
}

/** Deeper levels aren't indented further, in case a value contains thousands of them. */
const indentsMax = 100;
const isOpeningBracket = (token: string | undefined) => token === "{" || token === "[";
const isClosingBracket = (token: string | undefined) => token === "}" || token === "]";

/** `00000010  7b 22 61 22 …  |{"a"…|` of the bytes from `offset` on. A negative byte is masked. */
export function formatHexLine(bytes: Uint8Array | Int16Array, offset: number, width: number): string {
  const row = bytes.subarray(offset, offset + width);
  let hex = "";
  let text = "";
  for (let at = 0; at < width; at++) {
    const byte = row[at];
    if (at > 0) hex += at % 8 === 0 ? "  " : " ";
    hex += byte === undefined ? "  " : byte < 0 ? "••" : byte.toString(16).padStart(2, "0");
    if (byte !== undefined)
      text += byte < 0 ? "•" : byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : "·";
  }
  return `${offset.toString(16).padStart(6, "0")}  ${hex}  ${text}`;
}

/** The last part of a key as a safe file name: no path separators and no hidden extension. */
export function toSafeFileName(text: string): string {
  const last = text.split(/[/\\]/).findLast((part) => part !== "") ?? "";
  const safe = last.replace(/[^\p{L}\p{N}._ -]/gu, "_").replace(/^[. ]+/, "_");
  return safe.slice(0, 100) || "value";
}
