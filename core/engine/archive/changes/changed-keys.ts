import { toKeyName } from "../contents-index/key-bytes.ts";
import type { IndexKvReader } from "../contents-index/kv-reader.ts";
import type { KeyPath } from "./contract.ts";
import { createFolderTally } from "./folder-tally.ts";
import { compareIndexedKeys } from "./key-changes.ts";

export type ChangedPath = KeyPath & { count: number; names: string[] };
/** `changed` includes the keys of folders that `keyPaths` leaves out. */
export type ChangedKeys = { keyPaths: ChangedPath[]; changed: number; added: number };

/** The keys that both snapshots have and that were written in between, by their first two folders, most first. */
export async function findChangedKeys(
  before: IndexKvReader,
  after: IndexKvReader,
  namesMax: number,
): Promise<ChangedKeys> {
  const tally = createFolderTally(namesMax);
  const { changed, added } = await compareIndexedKeys(before, after, "writes", (change, keys, start, end) => {
    if (change === "changed") tally.add(keys.subarray(start, end));
  });
  const keyPaths = tally.listBusiestFirst().map(({ name, count, firstKeys }) => ({
    ...toKeyName(Buffer.from(name, "latin1")),
    isFolder: name.endsWith("/"),
    count,
    names: firstKeys.map((key) => Buffer.from(key, "latin1").toString("utf8")),
  }));
  return { keyPaths, changed, added };
}
