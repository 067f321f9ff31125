import { AppError, isAppError } from "#core/kernel/errors.ts";
import { describeNetworkFault } from "#core/kernel/network/network-faults.ts";

const quote = 0x22;
const backslash = 0x5c;
const comma = 0x2c;
const openList = 0x5b;
const closeList = 0x5d;
const openObject = 0x7b;
const closeObject = 0x7d;

/**
 * Splits a JSON list into the texts of its objects, with memory for one of them. The caller must parse them: JSON.parse
 * would round Consul's 64-bit numbers.
 * @throws AppError `consul_broken_stream` if the list is incomplete, `consul_error` if it isn't a list.
 */
export async function* splitJsonItems(
  body: AsyncIterable<Buffer>,
  itemBytesMax: number,
): AsyncGenerator<string> {
  const splitter = createItemSplitter(itemBytesMax);
  try {
    for await (const chunk of body) for (const item of splitter.push(chunk)) yield item;
  } catch (error) {
    throw toInterruptedResponseError(error);
  }
  if (!splitter.isDone()) throw createBrokenStreamError("Consul's response was incomplete.");
}

function createItemSplitter(itemBytesMax: number) {
  let depth = 0;
  let inText = false;
  let escaped = false;
  let done = false;
  let itemPieces: Buffer[] = [];
  let itemBytes = 0;

  const addPiece = (piece: Buffer) => {
    itemBytes += piece.length;
    if (itemBytes > itemBytesMax)
      throw new AppError("too_large", "Consul's response contains an item that is too large.");
    itemPieces.push(piece);
  };
  const takeItemText = (): string => {
    const text = Buffer.concat(itemPieces).toString("utf8");
    itemPieces = [];
    itemBytes = 0;
    return text;
  };
  /** Inside a string: returns the position after its end, or the chunk's length. */
  const skipJsonString = (chunk: Buffer, from: number): number => {
    let at = from;
    if (escaped) {
      escaped = false;
      at += 1;
    }
    while (at < chunk.length) {
      const end = chunk.indexOf(quote, at);
      const stop = end < 0 ? chunk.length : end;
      const slash = chunk.subarray(at, stop).indexOf(backslash);
      if (slash < 0) {
        inText = end < 0;
        return end < 0 ? chunk.length : end + 1;
      }
      at += slash + 2;
    }
    escaped = at > chunk.length;
    return chunk.length;
  };

  return {
    isDone: () => done,
    *push(chunk: Buffer): Generator<string> {
      let from = 0;
      let at = 0;
      while (at < chunk.length) {
        if (inText) {
          at = skipJsonString(chunk, at);
          continue;
        }
        const byte = chunk[at] ?? 0;
        if (byte === quote) inText = true;
        else if (byte === openList || byte === openObject) {
          if (depth === 1) from = at;
          if (depth === 0 && byte !== openList) throw createNotAListError();
          depth += 1;
        } else if (byte === closeList || byte === closeObject) {
          depth -= 1;
          if (depth === 1) {
            addPiece(chunk.subarray(from, at + 1));
            yield takeItemText();
          }
          if (depth === 0) done = true;
        } else if (depth < 2 && byte !== comma && byte > 0x20) throw createNotAListError();
        at += 1;
      }
      // The object continues in the next chunk.
      if (depth > 1) addPiece(chunk.subarray(from));
    },
  };
}

export const toInterruptedResponseError = (error: unknown): AppError =>
  isAppError(error)
    ? error
    : createBrokenStreamError(`Consul's response was interrupted: ${describeNetworkFault(error)}.`, error);

export function createNotAListError(): AppError {
  return new AppError("consul_error", "This address doesn't seem to be Consul.");
}

export function createBrokenStreamError(userMessage: string, cause?: unknown): AppError {
  return new AppError("consul_broken_stream", userMessage, { retryable: true, cause });
}
