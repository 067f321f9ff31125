import type { z } from "zod";
import { findLastHolders, type KeyPath } from "#core/engine/archive/changes/index.ts";
import {
  type ContentsIndex,
  type KvEntry,
  nullIfDamaged,
  parseKeyId,
  toKeyName,
} from "#core/engine/archive/contents-index/index.ts";
import type { Clock } from "#core/kernel/clock.ts";
import { type Datacenter, keyOf } from "#core/kernel/permission.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import type { FoundKey, FoundKeys, findKeysInput } from "./contract.ts";
import {
  createEarlierSnapshots,
  type EarlierSnapshots,
  type IndexAccess,
  toHeldBy,
} from "./earlier-snapshots.ts";
import { bestKeysFirst } from "./names.ts";
import type { ChangeStore } from "./store.ts";

const removedWithinMs = 30 * 24 * 3_600_000;
/** How many earlier snapshots are searched for a removed key. */
const earlierMax = 10;
/** The maximum number of keys per search, because many can be in the same folder. */
const keysMax = 200;
/** The limit per result: a tenth of a second. */
const comparedMax = 150_000;
/** A request starts no further datacenter after this time, because the user is typing. Its cursor says where to go on. */
const budgetMs = 1_000;
/** The most that an index allows. A search that stopped early would wrongly say that a key doesn't exist. */
const searchMs = 60_000;

type Search = { q: string; limit: number };

/** Finds keys by a part of their name in the latest snapshot of each datacenter, and removed keys in earlier ones. */
export function createKeyFinder(deps: IndexAccess & { store: ChangeStore; clock: Clock }) {
  const { store, clock } = deps;
  const earlierOf = createEarlierSnapshots(deps);

  async function hitsOf(
    latest: ContentsIndex,
    earlier: EarlierSnapshots["earlier"],
    search: Search,
  ): Promise<KeyPath[]> {
    const hits = new Map<string, KeyPath>();
    const searchIn = async (index: ContentsIndex, prefix: Uint8Array, pattern: string) => {
      if (hits.size >= search.limit) return;
      const { items } = await index.kv.search({ prefix, pattern, limit: keysMax, budgetMs: searchMs });
      for (const item of items) {
        const hit = toHit(item, search.q);
        if (hits.size < search.limit && !hits.has(hit.keyId)) hits.set(hit.keyId, hit);
      }
    };
    const isPattern = /[*?]/.test(search.q);
    const anywhere = isPattern ? search.q : `*${search.q.replaceAll("\\", "\\\\")}*`;
    const all = new Uint8Array();
    if (!isPattern) await searchIn(latest, Buffer.from(search.q), "");
    await searchIn(latest, all, anywhere);
    for (const { keyPaths, open } of earlier.slice(0, earlierMax)) {
      const index = hits.size >= search.limit ? null : await open();
      if (index === null) continue;
      for (const { keyId } of keyPaths) await searchIn(index, Buffer.from(keyId, "base64url"), anywhere);
    }
    return [...hits.values()];
  }

  async function findIn(dc: Datacenter, search: Search, reach: Reach): Promise<FoundKey[]> {
    const since = new Date(clock.nowMs() - removedWithinMs);
    const snapshots = await earlierOf({ ...dc, reach, since });
    const latest = await snapshots?.openLatest();
    if (snapshots === null || latest === undefined || latest === null) return [];
    const earlier =
      snapshots.uncompared === null ? snapshots.earlier : [snapshots.uncompared, ...snapshots.earlier];
    const hits = await hitsOf(latest, earlier, search);
    const rows: FoundKey[] = [];
    for (const hit of hits) rows.push({ ...dc, ...hit, missing: await missingOf(hit, latest, earlier) });
    return rows;
  }

  return async (input: z.output<typeof findKeysInput>, reach: Reach): Promise<FoundKeys> => {
    const { q, limit, clusterId, datacenter, cursor = "" } = input;
    const endMs = clock.monotonicMs() + budgetMs;
    const datacenters = (await store.datacenters(reach, undefined, clusterId))
      .filter((dc) => (datacenter ?? dc.datacenter) === dc.datacenter && keyOf(dc) > cursor)
      .sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
    const rows: FoundKey[] = [];
    let nextCursor: string | null = null;
    for (const dc of datacenters) {
      rows.push(...((await findIn(dc, { q, limit }, reach).catch(nullIfDamaged)) ?? []));
      if (clock.monotonicMs() <= endMs || dc === datacenters.at(-1)) continue;
      nextCursor = keyOf(dc);
      break;
    }
    return { rows: rows.sort(bestKeysFirst(q)).slice(0, limit), hasMore: rows.length > limit, nextCursor };
  };
}

/** The folder whose name contains the search text, otherwise the key. */
function toHit({ keyId, text, isUtf8 }: KvEntry, q: string): KeyPath {
  const at = text.indexOf(q);
  const end = at < 0 ? -1 : text.indexOf("/", at + q.length - 1);
  if (end < 0 || !isUtf8) return { ...toKeyName(parseKeyId(keyId).key), isFolder: false };
  return { ...toKeyName(Buffer.from(text.slice(0, end + 1))), isFolder: true };
}

/** The part of a result that was removed and is still missing. */
async function missingOf(
  hit: KeyPath,
  latest: ContentsIndex,
  earlier: EarlierSnapshots["earlier"],
): Promise<FoundKey["missing"]> {
  const touches = ({ text, isFolder }: KeyPath) =>
    (isFolder && hit.text.startsWith(text)) || (hit.isFolder ? text.startsWith(hit.text) : text === hit.text);
  const holders = earlier
    .filter(({ keyPaths }) => keyPaths.some(touches))
    .slice(0, earlierMax)
    .map((one) => ({ ...one, keyPaths: [hit] }));
  const [loss] = (await findLastHolders(latest, holders, comparedMax)).keyPaths;
  if (loss === undefined) return null;
  const { keys, of, source, lastIndex } = loss;
  return { keys, of, last: { ...toHeldBy(source), raftIndex: lastIndex } };
}
