import type { IndexedKvEntry, KvChild, KvChildrenPage } from "./contract.ts";
import { decodeCursor, encodeCursor, requireValidPageLimit } from "./cursor.ts";
import { ContentsQueryError, createDamagedIndexError } from "./errors.ts";
import {
  hasKeyPrefix,
  type KeyInput,
  toKeyBytes,
  toKeyName,
  toKeySuccessor,
  toPrefixEnd,
} from "./key-bytes.ts";
import type { KvCursor, KvSequence } from "./kv-sequence.ts";
import { pageKeyBytesFull } from "./limits.ts";

export type ChildrenQuery = {
  /** 1 to 1,000. */
  readonly limit: number;
  /** The `next` of the page before. */
  readonly after?: string;
};

/**
 * Lists the entries directly below a prefix in byte order: keys without a further slash, and folders with their
 * totals. A page of n items reads at most n + 2 blocks, however many keys are below, because folders are skipped. A key
 * in several namespaces is an item for each, which can make a page longer.
 *
 * @throws ContentsQueryError; ContentsIndexError
 */
export async function listIndexedChildren(
  keys: KvSequence,
  readEntries: (from: KvCursor, to: KvCursor) => Promise<readonly IndexedKvEntry[]>,
  prefixInput: KeyInput,
  query: ChildrenQuery,
): Promise<KvChildrenPage> {
  const limit = requireValidPageLimit(query.limit);
  const prefix = toKeyBytes(prefixInput);
  const queryKey = `children ${prefix.toString("hex")}`;
  const start = await keys.locate(prefix);
  const end = await keys.locate(toPrefixEnd(prefix));
  let at = start;
  if (query.after !== undefined) {
    at = await keys.locate(decodeCursor(queryKey, query.after));
    if (at.keysBefore < start.keysBefore)
      throw new ContentsQueryError("after", "This cursor doesn't belong to this folder.");
  }
  const items: KvChild[] = [];
  let resume: Uint8Array | null = null;
  let nameBytes = 0;
  while (items.length < limit && nameBytes < pageKeyBytesFull && at.keysBefore < end.keysBefore) {
    const key = await keys.peekKey(at);
    if (key === undefined || !hasKeyPrefix(key, prefix))
      throw createDamagedIndexError("its keys are out of order");
    const { path, isFolder } = toChild(key, prefix);
    resume = isFolder ? toPrefixEnd(path) : toKeySuccessor(path);
    const to: KvCursor = await keys.locate(resume);
    if (to.keysBefore <= at.keysBefore) throw createDamagedIndexError("its keys are out of order");
    const name = toKeyName(path.subarray(prefix.length)).text;
    const entries = isFolder ? [] : await readEntries(at, to);
    if (entries.length > 1) items.push(...entries.map((entry) => toItem(name, entry)));
    else
      items.push({
        name,
        path: toKeyName(path),
        isFolder,
        keys: to.keysBefore - at.keysBefore,
        valueBytes: to.valueBytesBefore - at.valueBytesBefore,
        ...(entries[0] === undefined ? {} : { entry: entries[0] }),
      });
    nameBytes += path.length;
    at = to;
  }
  const isMore = at.keysBefore < end.keysBefore && resume !== null;
  return {
    items,
    totals: {
      keys: end.keysBefore - start.keysBefore,
      valueBytes: end.valueBytesBefore - start.valueBytesBefore,
    },
    next: isMore && resume !== null ? encodeCursor(queryKey, resume) : null,
  };
}

/** A key in one partition and namespace. */
function toItem(name: string, entry: IndexedKvEntry): KvChild {
  const { keyId, text, isUtf8, valueBytes } = entry;
  return { name, path: { keyId, text, isUtf8 }, isFolder: false, keys: 1, valueBytes, entry };
}

/** The folder up to and including the first slash after the prefix, or the whole key if there is none. */
function toChild(key: Uint8Array, prefix: Uint8Array) {
  const bytes = Buffer.from(key);
  const slashIndex = bytes.indexOf("/", prefix.length);
  if (slashIndex < 0) return { path: bytes, isFolder: false };
  return { path: bytes.subarray(0, slashIndex + 1), isFolder: true };
}
