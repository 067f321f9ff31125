import type { RecordKind } from "../records/visitor.ts";
import { type IndexSource, readExactly } from "./blocks.ts";
import type { ContentsFacts, KindCount } from "./contract.ts";
import { ContentsIndexError } from "./errors.ts";
import { createKvReader, type IndexKvReader } from "./kv-reader.ts";
import { readTail } from "./layout.ts";
import { createRecordsReader, type RecordsReader, readLines } from "./records-reader.ts";
import { decodeTail, type IndexDirectory } from "./tail-reader.ts";

export type ContentsIndex = {
  /** The facts that were passed to `finish`. */
  readonly facts: ContentsFacts;
  /** The kinds of records in the archive, largest first, without empty kinds. */
  readonly kinds: () => readonly KindCount[];
  readonly count: (kind: RecordKind) => number;
  readonly kv: IndexKvReader;
  readonly records: RecordsReader;
  /** All records of a kind as lines for `decodeRecordLine`, block by block. Comparing most lines needs no decoding. */
  readonly readRecordLines: (kind: RecordKind) => AsyncGenerator<readonly string[], void, undefined>;
};

export type OpenOptions = {
  /** SHA-256 of the archive's state.bin. The index of another archive is rejected (FOREIGN). */
  readonly stateSha256?: string;
  /** Memory for decoded blocks in bytes, half for keys and half for records. Default: 16 MiB. */
  readonly cacheBytes?: number;
};

/**
 * Opens an index with two reads. Its directory stays in memory (about 100 bytes per 256 keys). Blocks are read on
 * demand, and each is checked before use.
 *
 * @throws ContentsIndexError if the index is incomplete or damaged: create it again from the archive
 */
export async function openContentsIndex(
  source: IndexSource,
  options: OpenOptions = {},
): Promise<ContentsIndex> {
  const directory = decodeTail(await readTail(source));
  if (options.stateSha256 !== undefined && options.stateSha256 !== directory.facts.stateSha256) {
    throw new ContentsIndexError("FOREIGN", "The contents index belongs to another archive.");
  }
  const cacheBytes = (options.cacheBytes ?? 16 * 1024 * 1024) / 2;
  const ahead = createReadAhead(source);
  const counts = toKindCounts(directory);
  return {
    facts: directory.facts,
    kinds: () => counts,
    count: (wanted) => counts.find(({ kind }) => kind === wanted)?.count ?? 0,
    kv: createKvReader(ahead, directory.runs, cacheBytes),
    records: createRecordsReader(ahead, directory.kinds, cacheBytes),
    readRecordLines: async function* (wanted) {
      const kindDirectory = directory.kinds.find(({ kind }) => kind === wanted);
      for (let at = 0; at < (kindDirectory?.ranges.length ?? 0); at += 1)
        if (kindDirectory !== undefined) yield await readLines(ahead, kindDirectory, at);
    },
  };
}

function toKindCounts(directory: IndexDirectory): readonly KindCount[] {
  const others = directory.kinds.map(({ kind, count, bytes }) => ({ kind, count, bytes }));
  const keys: KindCount = { kind: "kv", count: directory.keys, bytes: directory.keyRecordBytes };
  return [...others, ...(directory.keys > 0 ? [keys] : [])].sort((a, b) => b.bytes - a.bytes);
}

/** The minimum size of a read: about sixteen blocks, for hardly more time than one. */
const windowBytes = 64 * 1024;
/** Two queries at a time, or a few runs, must not displace each other. */
const windowsMax = 4;

/**
 * The same source with fewer reads. Paging through folders and searching move forward, so the next block is usually
 * already there.
 */
function createReadAhead(source: IndexSource): IndexSource {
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
