// Compares the keys of a snapshot with a set of names, such as those that Consul lists now.
import { isUtf8 } from "node:buffer";
import { keyBytesOfId } from "../contents-index/key-bytes.ts";
import { keyAlone, keysBelow } from "../contents-index/kv-reader.ts";
import type { ContentsIndex } from "../contents-index/open.ts";
import type { KeyPath, PathChanges } from "./contract.ts";
import { createNameSet, type NameSet } from "./name-set.ts";
import { createPathTally } from "./path-tally.ts";

/** The folder that contains all keys. */
export const rootFolder: KeyPath = { keyId: "", text: "", isUtf8: true, isFolder: true };

const namesShown = 20;
const defaultNamespace = /^(default)?\/(default)?$/;
const replacement = Buffer.from("\ufffd");

type OnKey = (keys: Buffer, start: number, end: number, isLock: boolean) => void;

/** Leaves out the keys of Enterprise's other namespaces and partitions, which a list of names doesn't show. */
async function eachKey({ kv }: ContentsIndex, keyPath: KeyPath, onKey: OnKey): Promise<void> {
  const bytes = keyBytesOfId(keyPath.keyId);
  for await (const { block, start, end } of kv.slices(
    keyPath.isFolder ? keysBelow(bytes) : keyAlone(bytes),
  )) {
    const { locks, namespaces } = block.marks();
    for (let at = start; at < end; at += 1) {
      if (namespaces.size > 0 && !defaultNamespace.test(namespaces.get(at) ?? "/")) continue;
      onKey(block.keys, block.ends[at] ?? 0, block.ends[at + 1] ?? 0, locks[at] === 1);
    }
  }
}

/** Consul's JSON has U+FFFD for each byte that isn't UTF-8. Node's decoder would join some of them. */
function asListed(key: Uint8Array): Buffer {
  const parts: Uint8Array[] = [];
  for (let at = 0; at < key.length; ) {
    const from = at;
    const length = [1, 2, 3, 4].find((bytes) => isUtf8(key.subarray(from, from + bytes)));
    parts.push(length === undefined ? replacement : key.subarray(at, at + length));
    at += length ?? 1;
  }
  return Buffer.concat(parts);
}

function isText(keys: Uint8Array, start: number, end: number): boolean {
  let at = start;
  while (at < end && (keys[at] ?? 0) < 0x80) at += 1;
  return at === end || isUtf8(keys.subarray(at, end));
}

export function hasKey(names: NameSet, keys: Uint8Array, start = 0, end = keys.length): boolean {
  if (names.has(keys, start, end)) return true;
  return !isText(keys, start, end) && names.has(asListed(keys.subarray(start, end)));
}

/** Adds a key under the name that Consul lists. @returns false if the set had it already */
const addKey = (names: NameSet, keys: Buffer, start: number, end: number): boolean =>
  isText(keys, start, end) ? names.add(keys, start, end) : names.add(asListed(keys.subarray(start, end)));

/** The names of a snapshot's keys in a folder, or of one key. */
export async function keyNamesIn(index: ContentsIndex, keyPath: KeyPath): Promise<NameSet> {
  const names = createNameSet();
  await eachKey(index, keyPath, (keys, start, end) => void addKey(names, keys, start, end));
  return names;
}

/** How many of the names a snapshot lacks. Restoring it removes these keys. */
export async function countNewerKeys(index: ContentsIndex, names: NameSet): Promise<number> {
  let shared = 0;
  await eachKey(index, rootFolder, (keys, start, end) => {
    if (hasKey(names, keys, start, end)) shared += 1;
  });
  // Names that aren't UTF-8 can be listed as the same one.
  return Math.max(0, names.size() - shared);
}

/** How many more names there are than keys in a snapshot, or fewer if it is negative. Its locks don't count. */
export async function countKeyGrowth(index: ContentsIndex, names: NameSet): Promise<number> {
  let growth = names.size();
  await eachKey(index, rootFolder, (keys, start, end, isLock) => {
    if (!isLock || hasKey(names, keys, start, end)) growth -= 1;
  });
  return growth;
}

/** `counted`: absent keys that were counted already, and that don't count again. */
export type KeyNames = { isAbsent: (keys: Buffer, start: number, end: number) => boolean; counted: NameSet };

/** The folders or keys that cover the absent keys of a folder, like `removedFrom` of a summary. Locks don't count. */
export async function findAbsentPaths(
  index: ContentsIndex,
  folder: KeyPath,
  { isAbsent, counted }: KeyNames,
): Promise<PathChanges[]> {
  const tally = createPathTally();
  await eachKey(index, folder, (keys, start, end, isLock) => {
    if (!isLock && isAbsent(keys, start, end) && !hasKey(counted, keys, start, end))
      tally.add("removed", keys, start, end);
  });
  return tally.top(20, 1);
}

/** Counts the absent keys of a folder or one key, and adds them to `counted`. Locks don't count. */
export async function countAbsentKeys(
  index: ContentsIndex,
  keyPath: KeyPath,
  { isAbsent, counted }: KeyNames,
) {
  const found = { count: 0, of: 0, names: [] as string[] };
  await eachKey(index, keyPath, (keys, start, end, isLock) => {
    if (isLock) return;
    found.of += 1;
    if (!isAbsent(keys, start, end) || !addKey(counted, keys, start, end)) return;
    found.count += 1;
    if (found.names.length < namesShown) found.names.push(keys.toString("utf8", start, end));
  });
  return found;
}
