import { type IndexSource, readExactly } from "./blocks.ts";

/** The minimum size of a read: about sixteen blocks, for hardly more time than one. */
const windowBytes = 64 * 1024;
/** Two queries at a time, or a few runs, must not displace each other. */
const windowsMax = 4;

/**
 * The same source with fewer reads. Paging through folders and searching move forward, so the next block is usually
 * already there.
 */
export function createReadAhead(source: IndexSource): IndexSource {
  const windows: { readonly start: number; readonly bytes: Uint8Array }[] = [];
  return {
    bytes: source.bytes,
    read: async (offset, length) => {
      const cachedWindow = windows.find(
        ({ start, bytes }) => offset >= start && offset + length <= start + bytes.length,
      );
      if (cachedWindow !== undefined)
        return cachedWindow.bytes.subarray(offset - cachedWindow.start, offset - cachedWindow.start + length);
      const wanted = Math.max(length, Math.min(windowBytes, source.bytes - offset));
      const bytes = await readExactly(source, offset, wanted);
      if (wanted <= windowBytes && windows.unshift({ start: offset, bytes }) > windowsMax) windows.pop();
      return bytes.subarray(0, length);
    },
  };
}
