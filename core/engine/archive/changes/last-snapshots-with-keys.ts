import { sumField } from "#core/kernel/collections/sum.ts";
import { decodeKvKeyId, findSharedFolder, hasKeyPrefix, toKeyName } from "../contents-index/key-bytes.ts";
import type { ContentsIndex } from "../contents-index/open.ts";
import type { KeyPath, MissingKeyGroup } from "./contract.ts";
import { isKeyInNameSet, readIndexKeyNames } from "./listed-keys.ts";
import { createMissingKeyFinder } from "./missing-keys.ts";
import { createNameSet } from "./name-set.ts";

/** An earlier snapshot, and the folders or keys that were removed after it. */
export type SnapshotBeforeRemoval<Source> = {
  readonly source: Source;
  readonly keyPaths: readonly KeyPath[];
  /** Resolves with null if its index can't be read. */
  readonly open: () => Promise<ContentsIndex | null>;
};

export type MissingKeySearch<Source> = {
  /** Most keys first. */
  readonly keyPaths: readonly MissingKeyGroup<Source>[];
  /** False: older snapshots were not searched, because there was too much to compare. */
  readonly isWhole: boolean;
};

/**
 * Finds the last snapshot that had each key which the latest one lacks.
 * @param earlier newest first
 * @param comparedMax search no older snapshot after this many keys; a million take a second on one core
 * @throws ContentsIndexError if an index is damaged
 */
export async function findLastSnapshotsWithKeys<Source>(
  latest: ContentsIndex,
  earlier: readonly SnapshotBeforeRemoval<Source>[],
  comparedMax = 1_500_000,
): Promise<MissingKeySearch<Source>> {
  const missingGroups: Writable<MissingKeyGroup<Source>>[] = [];
  const counted = createNameSet();
  let compared = 0;
  let isWhole = true;
  for (const { source, keyPaths, open } of earlier) {
    const before = compared > comparedMax ? null : await open();
    if (before === null) {
      isWhole = false;
      continue;
    }
    const stepLosses: Writable<MissingKeyGroup<Source>>[] = [];
    for (const keyPath of groupIntoFolders(keyPaths)) {
      const bytes = decodeKvKeyId(keyPath.keyId);
      const of = keyPath.isFolder ? (await before.kv.readTotals(bytes)).keys : 1;
      const { lastIndex } = before.facts;
      const present = await readIndexKeyNames(latest, [keyPath], "exact");
      const missing = createMissingKeyFinder(before, (key) => !isKeyInNameSet(present, key), "exact");
      const { count, modifyIndex } = await missing.count(keyPath, counted);
      compared += of + present.size();
      if (count > 0) stepLosses.push({ ...keyPath, keys: count, of, modifyIndex, source, lastIndex });
    }
    missingGroups.push(...(await mergeEmptiedFolders(stepLosses, before)));
  }
  return { keyPaths: mergeFolderLosses(missingGroups).sort((a, b) => b.keys - a.keys), isWhole };
}

/** Groups several keys of a folder into the folder. Keys inside another listed folder count there. */
function groupIntoFolders(keyPaths: readonly KeyPath[]): KeyPath[] {
  const folders = new Map<string, KeyPath[]>();
  for (const keyPath of keyPaths) {
    const bytes = decodeKvKeyId(keyPath.keyId);
    const folder = keyPath.isFolder ? bytes : bytes.subarray(0, bytes.lastIndexOf("/") + 1);
    const id = folder.toString("base64url");
    folders.getOrInsert(id, []).push(keyPath);
  }
  return [...folders]
    .flatMap(([id, inside]) =>
      inside.length === 1 || id === "" ? inside : [{ ...toKeyName(decodeKvKeyId(id)), isFolder: true }],
    )
    .sort((a, b) => b.keyId.length - a.keyId.length);
}

/** A folder that lost all its keys is a single loss, whatever it contained. */
async function mergeEmptiedFolders<Source>(
  stepLosses: readonly Writable<MissingKeyGroup<Source>>[],
  before: ContentsIndex,
): Promise<Writable<MissingKeyGroup<Source>>[]> {
  let losses = stepLosses.map((keyPath) => ({ keyPath, name: decodeKvKeyId(keyPath.keyId) }));
  for (const folder of findSharedFolders(losses.map(({ name }) => name))) {
    const inside = losses.filter(({ name }) => hasKeyPrefix(name, folder)).map(({ keyPath }) => keyPath);
    const [first] = inside;
    if (first === undefined || inside.length === 1) continue;
    const keys = sumField(inside, "keys");
    if (keys !== (await before.kv.readTotals(folder)).keys) continue;
    const modifyIndex = Math.max(...inside.map((group) => group.modifyIndex));
    const whole = { ...first, ...toKeyName(folder), isFolder: true, keys, of: keys, modifyIndex };
    losses = [...losses.filter(({ keyPath }) => !inside.includes(keyPath)), { keyPath: whole, name: folder }];
  }
  return losses.map(({ keyPath }) => keyPath);
}

/**
 * The innermost folder of each group of names, outermost first, without the root. There are fewer of them than names,
 * however deep the names are.
 */
function findSharedFolders(names: readonly Buffer[]): Buffer[] {
  const sorted = names.toSorted(Buffer.compare);
  return sorted
    .slice(1)
    .map((name, at) => findSharedFolder(name, sorted[at] ?? name))
    .filter((folder) => folder.length > 0)
    .sort((a, b) => a.length - b.length);
}

type Writable<T> = { -readonly [Name in keyof T]: T[Name] };

/**
 * Merges the losses of a folder in several steps into one, if the snapshot before the first step has the last version
 * of all its keys.
 */
function mergeFolderLosses<Source>(
  missingGroups: readonly Writable<MissingKeyGroup<Source>>[],
): MissingKeyGroup<Source>[] {
  return missingGroups.filter((newer, at) => {
    const older = missingGroups
      .slice(at + 1)
      .find(({ keyId, lastIndex }) => keyId === newer.keyId && lastIndex >= newer.modifyIndex);
    if (older === undefined) return true;
    older.keys += newer.keys;
    older.modifyIndex = Math.max(older.modifyIndex, newer.modifyIndex);
    return false;
  });
}
