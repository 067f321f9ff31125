import { createBlockCache } from "./block-cache.ts";
import type { IndexSource } from "./blocks.ts";
import type { IndexedKvEntry, KvChildrenPage, KvScanEntry, KvSearchPage, KvTotals } from "./contract.ts";
import { type KeyInput, toKeyBytes, toKeySuccessor, toPrefixEnd } from "./key-bytes.ts";
import type { KvBlock } from "./kv-block.ts";
import { type ChildrenQuery, listIndexedChildren } from "./kv-children.ts";
import { readEntryPerNamespace, readLastKvEntry } from "./kv-entry.ts";
import { createKvRunReader } from "./kv-run-reader.ts";
import { type SearchQuery, searchKeys } from "./kv-search.ts";
import { createKvSequence, type KvSlice } from "./kv-sequence.ts";
import type { RunDirectory } from "./tail-reader.ts";

/**
 * The keys of an archive in byte order. A `KeyInput` is text (its UTF-8) or bytes (`decodeKeyId` of a key's ID). Every
 * method can raise ContentsIndexError, ContentsQueryError and errors of the source's `read`.
 */
export type IndexKvReader = {
  /** Lists the keys and folders directly below a prefix, with totals. See `listIndexedChildren`. */
  readonly listChildren: (prefix: KeyInput, query: ChildrenQuery) => Promise<KvChildrenPage>;
  /** Exact totals of all keys with a prefix, from at most two blocks. "" means all keys. */
  readonly readTotals: (prefix: KeyInput) => Promise<KvTotals>;
  /** Returns the last record of a key, or null if the key doesn't exist. */
  readonly find: (key: KeyInput) => Promise<IndexedKvEntry | null>;
  /** A key in each partition and namespace that has it, up to 1,000. See `keepLastPerNamespace`. [] if the key doesn't exist. */
  readonly findAll: (key: KeyInput) => Promise<readonly IndexedKvEntry[]>;
  readonly search: (query: SearchQuery) => Promise<KvSearchPage>;
  /**
   * All records from the key `from` on, in byte order, in lists of up to 256, because a million single results would
   * cost a million turns. A repeated key is returned each time. The bytes of the keys are views into the cache: don't
   * write to them.
   */
  readonly scan: (from?: KeyInput) => AsyncGenerator<readonly KvScanEntry[], void, undefined>;
  /** The same blocks undecoded, for code that examines many keys and decodes only what it needs. */
  readonly slices: (range?: KeyRange) => AsyncGenerator<KvSlice, void, undefined>;
};

/** The keys from `from` on, up to but without `to`. null: to the end. */
export type KeyRange = { readonly from: Uint8Array; readonly to: Uint8Array | null };
export const allKeys: KeyRange = { from: new Uint8Array(), to: null };
/** All keys with a prefix, such as a folder's. */
export const toPrefixRange = (prefix: Uint8Array): KeyRange => ({ from: prefix, to: toPrefixEnd(prefix) });
/** A single key in all partitions and namespaces. */
export const toSingleKeyRange = (key: Uint8Array): KeyRange => ({ from: key, to: toKeySuccessor(key) });

export function createKvReader(
  source: IndexSource,
  directories: readonly RunDirectory[],
  cacheBytes: number,
): IndexKvReader {
  const cache = createBlockCache<KvBlock>(cacheBytes);
  const keys = createKvSequence(directories.map((run) => createKvRunReader(source, run, cache)));
  const locateRange = async (from: Uint8Array, to: Uint8Array | null) => {
    const start = await keys.locate(from);
    const end = await keys.locate(to);
    return { start, end, count: end.keysBefore - start.keysBefore };
  };
  return {
    listChildren: (prefix, query) =>
      listIndexedChildren(keys, (from, to) => readEntryPerNamespace(keys, from, to), prefix, query),
    readTotals: async (prefixInput) => {
      const prefix = toKeyBytes(prefixInput);
      const { start, end, count } = await locateRange(prefix, toPrefixEnd(prefix));
      return { keys: count, valueBytes: end.valueBytesBefore - start.valueBytesBefore };
    },
    find: async (keyInput) => {
      const key = toKeyBytes(keyInput);
      const { start, end, count } = await locateRange(key, toKeySuccessor(key));
      return count > 0 ? readLastKvEntry(keys, start, end) : null;
    },
    findAll: async (keyInput) => {
      const key = toKeyBytes(keyInput);
      const { start, end, count } = await locateRange(key, toKeySuccessor(key));
      return count > 0 ? readEntryPerNamespace(keys, start, end) : [];
    },
    search: (query) => searchKeys(keys, query),
    scan: async function* (from = "") {
      for await (const { block, start, end } of keys.slices(await keys.locate(toKeyBytes(from)))) {
        const entries: KvScanEntry[] = [];
        for (let i = start; i < end; i += 1) entries.push({ key: block.key(i), ...block.numbers(i) });
        yield entries;
      }
    },
    slices: async function* ({ from, to } = allKeys) {
      const { start: cursor, count } = await locateRange(from, to);
      let remainingKeys = count;
      if (remainingKeys === 0) return;
      for await (const { block, start, end } of keys.slices(cursor)) {
        yield { block, start, end: Math.min(end, start + remainingKeys) };
        remainingKeys -= end - start;
        if (remainingKeys <= 0) return;
      }
    },
  };
}
