import { toKeyName } from "../contents-index/key-bytes.ts";
import type { IndexKvReader } from "../contents-index/kv-reader.ts";
import type { KeyPath } from "./contract.ts";
import { compareIndexedKeys } from "./key-changes.ts";

export type ChangedPath = KeyPath & { count: number; names: string[] };
/** `changed` includes the keys of folders that `keyPaths` leaves out. */
export type ChangedKeys = { keyPaths: ChangedPath[]; changed: number; added: number };

const slash = 47;
/** Limits the memory if every key has a folder of its own. */
const pathsMax = 5_000;

/** The keys that both snapshots have and that were written in between, by their first two folders, most first. */
export async function findChangedKeys(
  before: IndexKvReader,
  after: IndexKvReader,
  namesMax: number,
): Promise<ChangedKeys> {
  const keyPaths = new Map<string, ChangedPath>();
  const { changed, added } = await compareIndexedKeys(before, after, (change, keys, start, end) => {
    if (change !== "changed") return;
    const key = keys.subarray(start, end);
    const first = key.indexOf(slash);
    const folderEnd = Math.max(first, key.indexOf(slash, first + 1)) + 1;
    const name = folderEnd === 0 ? key : key.subarray(0, folderEnd);
    const id = name.toString("latin1");
    if (!keyPaths.has(id) && keyPaths.size < pathsMax)
      keyPaths.set(id, { ...toKeyName(Buffer.from(name)), isFolder: folderEnd > 0, count: 0, names: [] });
    const keyPath = keyPaths.get(id);
    if (keyPath === undefined) return;
    keyPath.count += 1;
    if (keyPath.names.length < namesMax) keyPath.names.push(key.toString("utf8"));
  });
  return { keyPaths: [...keyPaths.values()].sort((a, b) => b.count - a.count), changed, added };
}
