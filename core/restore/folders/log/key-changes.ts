import { type KeyReadPosition, walkKeyChanges } from "#core/engine/archive/changes/index.ts";
import {
  type ContentsIndex,
  type KvNumbers,
  noValueFingerprint,
  toPrefixRange,
} from "#core/engine/archive/contents-index/index.ts";
import { isOutsideDefaultNamespace } from "#core/inspect/contents/names.ts";
import { isLock, keyToLatin1 } from "#core/restore/partial/index.ts";
import type { FolderChanges, FolderKeyChange } from "../contract.ts";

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
/** The keys after the name `after`, in the order of their bytes. */
export type KeyPageQuery = { after: string; limit: number };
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

/** null: the key is the same, or a lock on either side. */
function classifyKeyChange(
  before: KeyVersion | undefined,
  after: KeyVersion | undefined,
): FolderKeyChange | null {
  if (before?.isLock === true || after?.isLock === true) return null;
  if (before === undefined) return after === undefined ? null : "added";
  if (after === undefined) return "removed";
  if (before.fingerprint !== noValueFingerprint && after.fingerprint !== noValueFingerprint)
    return before.fingerprint === after.fingerprint ? null : "changed";
  return before.modifyIndex === after.modifyIndex && before.valueBytes === after.valueBytes
    ? null
    : "written";
}

export const createEmptyPage = (): DifferencePage => ({
  counts: { added: 0, changed: 0, written: 0, removed: 0 },
  differences: [],
  hasMore: false,
});

export const countDifferences = ({ counts }: Pick<DifferencePage, "counts">): number =>
  counts.added + counts.changed + counts.written + counts.removed;

/** Counts a key if it differs, and keeps it if it belongs on the page. Keys must arrive in their order. */
function addToPage(
  page: DifferencePage,
  { after, limit }: KeyPageQuery,
  name: string,
  versions: [before: KeyVersion | undefined, after: KeyVersion | undefined],
): void {
  const change = classifyKeyChange(...versions);
  if (change === null) return;
  page.counts[change] += 1;
  if (name <= after) return;
  if (page.differences.length < limit)
    page.differences.push({ name, change, before: versions[0], after: versions[1] });
  else page.hasMore = true;
}

/** Compares a folder in two snapshots. */
export async function compareIndexedFolders(
  [before, after]: readonly [ContentsIndex, ContentsIndex],
  folder: string,
  query: KeyPageQuery,
): Promise<DifferencePage> {
  const page = createEmptyPage();
  await walkKeyChanges(
    before.kv,
    after.kv,
    (change, key, earlier) => {
      const version = toKeyVersion(key);
      const name = keyToLatin1(key.block.key(key.at));
      if (change === "removed") addToPage(page, query, name, [version, undefined]);
      else addToPage(page, query, name, [earlier && toKeyVersion(earlier), version]);
    },
    toPrefixRange(Buffer.from(folder)),
  );
  return page;
}

/** Compares a folder in a snapshot with the live keys. */
export function compareFolderVersions(
  before: FolderVersions,
  live: FolderVersions,
  query: KeyPageQuery,
): DifferencePage {
  const names: string[] = [];
  for (const [name, version] of before)
    if (classifyKeyChange(version, live.get(name)) !== null) names.push(name);
  for (const name of live.keys()) if (!before.has(name)) names.push(name);
  const page = createEmptyPage();
  for (const name of names.sort()) addToPage(page, query, name, [before.get(name), live.get(name)]);
  return page;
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
