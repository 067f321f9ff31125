import { createBrokenStreamError, createNotAListError, toInterruptedResponseError } from "./json-items.ts";

const quote = 0x22;
const backslash = 0x5c;
/** Far more than the longest key that fits into a request. */
const textBytesMax = 8 * 1024 * 1024;

/** Gets the UTF-8 of a text, from `start` to `end`. */
type OnText = (bytes: Buffer, start: number, end: number) => void;

/**
 * Reads a JSON list of texts, such as the names of all keys, with memory for one chunk.
 * @throws AppError `consul_broken_stream` if the list is incomplete, `consul_error` if it isn't a list of texts.
 */
export async function readJsonStrings(body: AsyncIterable<Buffer>, onText: OnText): Promise<void> {
  const list = { isOpen: false, isDone: false };
  let rest: Buffer = Buffer.alloc(0);
  try {
    for await (const chunk of body) {
      const bytes = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
      rest = bytes.subarray(scanStrings(bytes, list, onText));
      if (rest.length > textBytesMax) throw createNotAListError();
    }
  } catch (error) {
    throw toInterruptedResponseError(error);
  }
  if (!list.isDone) throw createBrokenStreamError("Consul's response was incomplete.");
}

/** @returns where a text starts that continues in the next chunk, or the length */
function scanStrings(bytes: Buffer, list: { isOpen: boolean; isDone: boolean }, onText: OnText): number {
  for (let at = 0; at < bytes.length; at += 1) {
    const byte = bytes[at] ?? 0;
    if (byte === quote && list.isOpen) {
      const start = at;
      let isEscaped = false;
      for (at += 1; at < bytes.length && bytes[at] !== quote; at += 1) {
        if (bytes[at] !== backslash) continue;
        isEscaped = true;
        at += 1;
      }
      if (at >= bytes.length) return start;
      if (isEscaped) {
        const text = Buffer.from(String(JSON.parse(bytes.toString("utf8", start, at + 1))));
        onText(text, 0, text.length);
      } else onText(bytes, start + 1, at);
    } else if (byte === 0x5b && !list.isOpen && !list.isDone) list.isOpen = true;
    else if (byte === 0x5d && list.isOpen) Object.assign(list, { isOpen: false, isDone: true });
    else if (byte !== 0x2c && byte > 0x20) throw createNotAListError();
  }
  return bytes.length;
}
