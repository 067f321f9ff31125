// Recognizes the type of a value. Browser-safe.
import { toPrettyJson } from "./json-text.ts";

type ValueKind = "json" | "text" | "binary";

/** Longer values are not parsed as JSON. By default, Consul accepts at most 512 KiB. */
const jsonBytesMax = 4 * 1024 * 1024;

/** Decodes UTF-8 without control characters (except tab, line ends and form feed), or returns null. */
function decodePrintableText(bytes: Uint8Array): string | null {
  for (const byte of bytes) {
    if ((byte < 0x20 && byte !== 0x09 && byte !== 0x0a && byte !== 0x0c && byte !== 0x0d) || byte === 0x7f) {
      return null;
    }
  }
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** `json` means an object or a list. A single number or word counts as text. */
export function classifyValueBytes(bytes: Uint8Array): ValueKind {
  const text = decodePrintableText(bytes);
  if (text === null) {
    return "binary";
  }
  const first = text.trimStart()[0];
  const mayBeJson = (first === "{" || first === "[") && bytes.length <= jsonBytesMax;
  return mayBeJson && toPrettyJson(text) !== null ? "json" : "text";
}
