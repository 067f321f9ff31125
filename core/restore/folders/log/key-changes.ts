import { type KeyReadPosition, walkKeyChanges } from "#core/engine/archive/changes/index.ts";
import {
  type ContentsIndex,
  type KvNumbers,
  noValueFingerprint,
  toPrefixRange,
} from "#core/engine/archive/contents-index/index.ts";
import { isOutsideDefaultNamespace } from "#core/inspect/contents/names.ts";
import { isLock, keyToLatin1, latin1ToKey } from "#core/restore/partial/index.ts";
import type { FolderChanges, FolderKeyChange } from "../contract.ts";
import type { KeysCursor } from "./cursors.ts";

/** A key in a snapshot or in Consul. */
export type KeyVersion = {
  fingerprint: number;
  modifyIndex: number;
  valueBytes: number;
  isLock: boolean;
  /** The position of its record in the archive, or the full name of a live key. */
  source: Pick<KvNumbers, "offset" | "bytes"> | string;
};
/** By the names that an index lists, with one character per byte. */
export type FolderVersions = ReadonlyMap<string, KeyVersion>;
export type KeyDifference = {
  name: string;
  change: FolderKeyChange;
  before?: KeyVersion;
  after?: KeyVersion;
};
/** The first keys in the order of their bytes, or those after a cursor. */
export type KeyPageQuery = { cursor: KeysCursor | null; limit: number };
export type DifferencePage = {
  counts: FolderChanges["counts"];
  differences: KeyDifference[];
  hasMore: boolean;
};

type Position = Pick<KeyReadPosition, "block" | "at">;

/** undefined for a key of another Enterprise namespace, which a revert doesn't write either. */
function toKeyVersion({ block, at }: Position): KeyVersion | undefined {
  const numbers = block.numbers(at);
  if (isOutsideDefaultNamespace(numbers)) return undefined;
  const { modifyIndex, valueBytes, session, flags, lockIndex, offset, bytes } = numbers;
  return {
    fingerprint: block.valueFingerprint(at),
    modifyIndex,
    valueBytes,
    isLock: isLock({ session, flags: String(flags), lockIndex }),
    source: { offset, bytes },
  };
}

/** null: the key is the same, or a lock. As in a revert, the earlier side decides that if it has the key. */
function classifyKeyChange(
  before: KeyVersion | undefined,
  after: KeyVersion | undefined,
): FolderKeyChange | null {
  if ((before ?? after)?.isLock === true) return null;
  if (before === undefined) return after === undefined ? null : "added";
  if (after === undefined) return "removed";
  if (before.fingerprint !== noValueFingerprint && after.fingerprint !== noValueFingerprint)
    return before.fingerprint === after.fingerprint ? null : "changed";
  return before.modifyIndex === after.modifyIndex && before.valueBytes === after.valueBytes
    ? null
    : "written";
}

const createZeroCounts = (): FolderChanges["counts"] => ({ added: 0, changed: 0, written: 0, removed: 0 });

/** Compares a folder in two snapshots. After a cursor, it only reads as many keys as the page needs. */
export async function compareIndexedFolders(
  [before, after]: readonly [ContentsIndex, ContentsIndex],
  folder: string,
  { cursor, limit }: KeyPageQuery,
): Promise<DifferencePage> {
  const page: DifferencePage = { counts: createZeroCounts(), differences: [], hasMore: false };
  const range = toPrefixRange(Buffer.from(folder));
  await walkKeyChanges(
    before.kv,
    after.kv,
    (indexedChange, key, earlierKey) => {
      const isRemoved = indexedChange === "removed";
      const earlier = isRemoved ? toKeyVersion(key) : earlierKey && toKeyVersion(earlierKey);
      const later = isRemoved ? undefined : toKeyVersion(key);
      const change = classifyKeyChange(earlier, later);
      if (change === null) return;
      page.counts[change] += 1;
      if (page.differences.length >= limit) page.hasMore = true;
      else
        page.differences.push({
          name: keyToLatin1(key.block.key(key.at)),
          change,
          before: earlier,
          after: later,
        });
    },
    cursor === null ? range : { ...range, from: latin1ToKey(`${cursor.after}\0`) },
    () => cursor !== null && page.hasMore,
  );
  return { ...page, counts: cursor?.counts ?? page.counts };
}

/** Compares a folder in a snapshot with the live keys. @returns all differences, in the order of their names. */
export function compareFolderVersions(
  earlier: FolderVersions,
  live: FolderVersions,
): Omit<DifferencePage, "hasMore"> {
  const counts = createZeroCounts();
  const differences: KeyDifference[] = [];
  function addIfDifferent(name: string, before: KeyVersion | undefined, after: KeyVersion | undefined): void {
    const change = classifyKeyChange(before, after);
    if (change === null) return;
    counts[change] += 1;
    differences.push({ name, change, before, after });
  }
  for (const [name, version] of earlier) addIfDifferent(name, version, live.get(name));
  for (const [name, version] of live) if (!earlier.has(name)) addIfDifferent(name, undefined, version);
  return { counts, differences: differences.sort((a, b) => (a.name < b.name ? -1 : 1)) };
}

/** @param differences in the order of their names. */
export function cutDifferencePage(
  differences: readonly KeyDifference[],
  { cursor, limit }: KeyPageQuery,
): Omit<DifferencePage, "counts"> {
  let start = 0;
  for (let end = differences.length; cursor !== null && start < end;) {
    const middle = (start + end) >>> 1;
    if ((differences[middle]?.name ?? "") <= cursor.after) start = middle + 1;
    else end = middle;
  }
  return {
    differences: differences.slice(start, start + limit),
    hasMore: start + limit < differences.length,
  };
}

/**
 * Whether a folder in a snapshot is the same as the live one. It stops at the first difference.
 * @param liveKeyCount without locks.
 */
export async function isSameAsLive(
  { kv }: ContentsIndex,
  folder: string,
  live: FolderVersions,
  liveKeyCount: number,
): Promise<boolean> {
  let sharedKeyCount = 0;
  for await (const { block, start, end } of kv.slices(toPrefixRange(Buffer.from(folder))))
    for (let at = start; at < end; at += 1) {
      const version = toKeyVersion({ block, at });
      if (version === undefined) continue;
      const liveVersion = live.get(keyToLatin1(block.key(at)));
      if (classifyKeyChange(version, liveVersion) !== null) return false;
      if (liveVersion?.isLock === false) sharedKeyCount += 1;
    }
  return sharedKeyCount === liveKeyCount;
}

export async function readFolderVersions({ kv }: ContentsIndex, folder: string): Promise<FolderVersions> {
  const versions = new Map<string, KeyVersion>();
  for await (const { block, start, end } of kv.slices(toPrefixRange(Buffer.from(folder))))
    for (let at = start; at < end; at += 1) {
      const version = toKeyVersion({ block, at });
      if (version !== undefined) versions.set(keyToLatin1(block.key(at)), version);
    }
  return versions;
}
