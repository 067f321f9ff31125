import type { KeyPath } from "#core/engine/archive/changes/index.ts";
import {
  type ContentsIndex,
  decodeKeyId,
  type KvEntry,
  type KvSearchPage,
  parseKeyId,
  toKeyName,
  toPrefixRange,
} from "#core/engine/archive/contents-index/index.ts";

/** Few, because the rest of a page is dropped after a matching folder. */
const pageKeys = 20;

/** The keys and folders below `prefix` whose names match, in byte order. A folder is one match, whatever its size. */
export async function* searchKeyPaths(
  { kv }: ContentsIndex,
  prefix: Uint8Array,
  q: string,
): AsyncGenerator<KeyPath> {
  const pattern = /[*?]/.test(q) ? q : `*${q.replaceAll("\\", "\\\\")}*`;
  let position: { after?: string; from?: Uint8Array } | null = {};
  while (position !== null) {
    const page: KvSearchPage = await kv.search({ prefix, pattern, limit: pageKeys, ...position });
    position = page.next === null ? null : { after: page.next };
    for (const entry of page.items) {
      const match = toMatch(entry, q);
      yield match;
      if (!match.isFolder) continue;
      const { to } = toPrefixRange(decodeKeyId(match.keyId));
      position = to && { from: to };
      break;
    }
  }
}

/** The folder whose name contains the search text, otherwise the key. */
function toMatch({ keyId, isUtf8 }: KvEntry, q: string): KeyPath {
  const key = Buffer.from(parseKeyId(keyId).key);
  const at = key.indexOf(q);
  const end = at < 0 ? -1 : key.indexOf("/", at + Buffer.byteLength(q) - 1);
  if (end < 0 || !isUtf8) return { ...toKeyName(key), isFolder: false };
  return { ...toKeyName(key.subarray(0, end + 1)), isFolder: true };
}

export async function hasMatch({ kv }: ContentsIndex, { keyId, isFolder }: KeyPath): Promise<boolean> {
  const name = decodeKeyId(keyId);
  return isFolder ? (await kv.stats(name)).keys > 0 : (await kv.find(name)) !== null;
}
