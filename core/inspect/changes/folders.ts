import type { ContentsIndex, KvChild } from "#core/engine/archive/contents-index/index.ts";

/** Bounds the time for a folder with very many entries. */
const pagesMax = 10;

/** The folders directly below a prefix, among its first 10,000 entries. */
export async function listChildFolders({ kv }: ContentsIndex, prefix: string): Promise<KvChild[]> {
  const folders: KvChild[] = [];
  let after: string | undefined;
  for (let page = 0; page < pagesMax; page += 1) {
    const { items, next } = await kv.listChildren(prefix, { limit: 1_000, after });
    folders.push(...items.filter(({ isFolder, path }) => isFolder && path.isUtf8));
    if (next === null) break;
    after = next;
  }
  return folders;
}
