import { findLastSnapshotsWithKeys, type KeyPath, rootFolder } from "#core/engine/archive/changes/index.ts";
import {
  type ContentsIndex,
  decodeKvKeyId,
  type IndexedKvEntry,
  type KvSearchPage,
  parseKeyId,
  toKeyName,
  toPrefixRange,
} from "#core/engine/archive/contents-index/index.ts";
import { comparedSnapshotsMax, missingWithinMs } from "#core/inspect/contents/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { FoundKey } from "../contract.ts";
import { isPathOverlap } from "../losses/missing-parts.ts";
import {
  type GoodSnapshotRow,
  type IndexAccess,
  openSnapshotIndex,
  toGoodSnapshotMoment,
} from "../snapshots-before-deletions.ts";
import { listOlderSnapshots, type OlderSnapshot, olderSnapshotBatchSize } from "./older-snapshots.ts";

/**
 * A tenth of a second. Like the two limits of a key's history, it only limits the count of a folder's missing keys, and
 * `isMissingWhole` says so. They never hide a result.
 */
const comparedKeysMax = 150_000;

export type DatacenterSearch = ReturnType<typeof createDatacenterSearch>;
type Query = { q: string; limit: number; dc: Datacenter; latest: GoodSnapshotRow };

/** Searches the snapshots of one datacenter during one request. Each step returns null if it can't read its index. */
export function createDatacenterSearch(deps: IndexAccess, { q, limit, dc, latest }: Query) {
  const open = (snapshot: GoodSnapshotRow) => openSnapshotIndex(deps, snapshot);
  const seenIds = new Set<string>();
  let hasSearchedLatest = false;
  /** Summaries only name what the next snapshot lacks. That isn't enough if the next one wasn't searched. */
  let hasSearchedNext = false;

  /** One match beyond the limit proves that there are more. */
  const hasExceededMatchLimit = (): boolean => seenIds.size > limit;

  async function searchNewMatches(
    snapshot: GoodSnapshotRow,
    prefixes: readonly Uint8Array[],
  ): Promise<KeyPath[] | null> {
    const matches = new Map<string, KeyPath>();
    async function collectMatches(index: ContentsIndex | null): Promise<boolean> {
      if (index === null) return false;
      for (const prefix of prefixes)
        for await (const match of searchKeyPaths(index, prefix, q)) {
          if (!seenIds.has(match.keyId)) matches.set(match.keyId, match);
          if (seenIds.size + matches.size > limit) return true;
        }
      return true;
    }
    hasSearchedNext = await collectMatches(await open(snapshot)).catch(() => false);
    if (!hasSearchedNext) return null;
    for (const keyId of matches.keys()) seenIds.add(keyId);
    return [...matches.values()];
  }

  function searchLatestMatches(): Promise<KeyPath[] | null> {
    hasSearchedLatest = true;
    // Names that start with the text come first.
    return searchNewMatches(latest, [Buffer.from(q), new Uint8Array()]);
  }

  /** @param holder the newest snapshot that has the match */
  async function buildFoundKey(match: KeyPath, holder: GoodSnapshotRow, openIndex = open): Promise<FoundKey> {
    const row = { ...dc, ...match, missing: null };
    const older = match.isFolder ? await listOlderSnapshots(deps.store, dc, holder) : [];
    const shrunk = older.filter(({ keyPaths }) => keyPaths.some((keyPath) => isPathOverlap(match, keyPath)));
    const recent = shrunk
      .filter(({ next }) => holder.takenAt.getTime() - next.takenAt.getTime() <= missingWithinMs)
      .slice(0, comparedSnapshotsMax);
    const sources = [...(holder === latest ? [] : [holder]), ...recent.map(({ source }) => source)];
    const isWhole = recent.length === shrunk.length && older.length < olderSnapshotBatchSize;
    if (sources.length === 0) return { ...row, isMissingWhole: isWhole };
    const earlier = sources.map((source) => ({ source, keyPaths: [match], open: () => openIndex(source) }));
    const index = await openIndex(latest);
    const losses =
      index && (await findLastSnapshotsWithKeys(index, earlier, comparedKeysMax).catch(() => null));
    const isMissingWhole = isWhole && losses?.isWhole === true;
    if (losses?.keyPaths[0] === undefined) return { ...row, isMissingWhole };
    const { keys, of, source, lastIndex } = losses.keyPaths[0];
    return {
      ...row,
      isMissingWhole,
      missing: { keys, of, last: { ...toGoodSnapshotMoment(source), raftIndex: lastIndex } },
    };
  }

  return {
    latest,
    hasExceededMatchLimit,
    async searchLatest(): Promise<FoundKey[] | null> {
      const matches = await searchLatestMatches();
      // The matches are mostly compared with the same snapshots.
      const indexes = new Map<string, Promise<ContentsIndex | null>>();
      const openOnce = (snapshot: GoodSnapshotRow) =>
        indexes.getOrInsertComputed(snapshot.id, () => open(snapshot));
      return matches && Promise.all(matches.map((match) => buildFoundKey(match, latest, openOnce)));
    },
    /** The matches that this snapshot was the last to have. */
    async searchOlder({ source, next, keyPaths }: OlderSnapshot): Promise<FoundKey[] | null> {
      const isUnreadNext = hasSearchedLatest && !hasSearchedNext;
      if (!hasSearchedLatest) {
        // An earlier request has returned these.
        await searchLatestMatches();
        hasSearchedNext &&= next.id === latest.id;
      }
      const prefixes = (hasSearchedNext ? keyPaths : [rootFolder]).map(({ keyId }) => decodeKvKeyId(keyId));
      if (prefixes.length === 0 || hasExceededMatchLimit()) return [];
      const matches = await searchNewMatches(source, prefixes);
      if (matches === null) return null;
      const rows: FoundKey[] = [];
      for (const match of matches) {
        const index = isUnreadNext ? null : await open(next);
        const wasReturned = index !== null && (await hasKeyOrFolder(index, match).catch(() => false));
        if (!wasReturned) rows.push(await buildFoundKey(match, source));
      }
      return rows;
    },
  };
}

/** Few, because the rest of a page is dropped after a matching folder. */
const pageKeys = 20;

/** The keys and folders below `prefix` whose names match, in byte order. A folder is one match, whatever its size. */
async function* searchKeyPaths(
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
      const match = toMatchedKeyOrFolder(entry, q);
      yield match;
      if (!match.isFolder) continue;
      const { to } = toPrefixRange(decodeKvKeyId(match.keyId));
      position = to && { from: to };
      break;
    }
  }
}

/** The folder whose name contains the search text, otherwise the key. */
function toMatchedKeyOrFolder({ keyId, isUtf8 }: IndexedKvEntry, q: string): KeyPath {
  const key = Buffer.from(parseKeyId(keyId).key);
  const at = key.indexOf(q);
  const end = at < 0 ? -1 : key.indexOf("/", at + Buffer.byteLength(q) - 1);
  if (end < 0 || !isUtf8) return { ...toKeyName(key), isFolder: false };
  return { ...toKeyName(key.subarray(0, end + 1)), isFolder: true };
}

async function hasKeyOrFolder({ kv }: ContentsIndex, { keyId, isFolder }: KeyPath): Promise<boolean> {
  const name = decodeKvKeyId(keyId);
  return isFolder ? (await kv.readTotals(name)).keys > 0 : (await kv.find(name)) !== null;
}
