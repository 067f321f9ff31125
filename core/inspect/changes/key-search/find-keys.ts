import type { z } from "zod";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import type { FoundKey, FoundKeys, findKeysInput } from "../contract.ts";
import { createKeyHitComparator } from "../names.ts";
import type { GoodSnapshotRow, IndexAccess } from "../snapshots-before-deletions.ts";
import { createDatacenterSearch, type DatacenterSearch } from "./datacenter-search.ts";
import { listOlderSnapshots, type OlderSnapshot, olderSnapshotBatchSize } from "./older-snapshots.ts";

/** A request starts no further snapshot after this time, because the user is typing. Its cursor says where to go on. */
const budgetMs = 1_000;
/** Results don't wait that long for older snapshots. */
const budgetWithRowsMs = 250;
/** Each request has to search the latest snapshot again, so it should get further than that even on a slow host. */
const stepsMin = 4;

type Input = z.output<typeof findKeysInput>;
/** The search of one snapshot, and the cursor that starts with it. `older` is null for the latest snapshot. */
type Step = { cursor: string; search: DatacenterSearch; older: OlderSnapshot | null };

/**
 * Finds keys by a part of their name: first in the latest snapshot of each datacenter, then in all older ones. The
 * search of a datacenter only ends early if it has more matches than the limit.
 */
export function createKeyFinder(deps: IndexAccess & { clock: Clock }) {
  const { store, clock } = deps;

  async function* listOlderSteps(
    dc: Datacenter,
    search: DatacenterSearch,
    searchedId?: string,
  ): AsyncGenerator<Step> {
    // If the cursor's snapshot was deleted or is of another datacenter, all snapshots are searched.
    const searched = searchedId === undefined ? null : await store.findGood(dc, searchedId);
    let start: GoodSnapshotRow | undefined = searched ?? search.latest;
    while (start !== undefined) {
      const batch: OlderSnapshot[] = await listOlderSnapshots(store, dc, start);
      for (const older of batch) {
        if (search.hasExceededMatchLimit()) return;
        yield { cursor: `${older.next.id} ${toScopeKey(dc)}`, search, older };
      }
      start = batch[olderSnapshotBatchSize - 1]?.source;
    }
  }

  /** A cursor names a datacenter. In the second pass, it starts with the snapshot that was searched last. */
  async function* listSearchSteps(
    datacenters: readonly Datacenter[],
    { q, limit, cursor = "" }: Input,
  ): AsyncGenerator<Step> {
    const [, searchedId, fromKey = cursor] = /^(s-\S+) (.*)$/s.exec(cursor) ?? [];
    const remaining = datacenters.filter((dc) => toScopeKey(dc) >= fromKey);
    const searches = new Map<Datacenter, DatacenterSearch>();
    async function loadSearch(dc: Datacenter): Promise<DatacenterSearch | undefined> {
      const [latest] = searches.has(dc) ? [] : await store.listGoodSnapshots(dc, 1);
      if (latest !== undefined) searches.set(dc, createDatacenterSearch(deps, { q, limit, dc, latest }));
      return searches.get(dc);
    }
    for (const dc of searchedId === undefined ? remaining : []) {
      const search = await loadSearch(dc);
      if (search !== undefined) yield { cursor: toScopeKey(dc), search, older: null };
    }
    for (const dc of searchedId === undefined ? datacenters : remaining) {
      const search = await loadSearch(dc);
      if (search !== undefined) yield* listOlderSteps(dc, search, searchedId);
    }
  }

  return async (input: Input, reach: Reach): Promise<FoundKeys> => {
    const { q, limit, clusterId, datacenter } = input;
    const startedMs = clock.monotonicMs();
    const datacenters = (await store.listDatacenters(reach, undefined, clusterId))
      .filter((dc) => (datacenter ?? dc.datacenter) === dc.datacenter)
      .sort((a, b) => (toScopeKey(a) < toScopeKey(b) ? -1 : 1));
    const rows: FoundKey[] = [];
    let steps = 0;
    let unread = 0;
    let nextCursor: string | null = null;
    let isCutOff = false;
    for await (const { cursor, search, older } of listSearchSteps(datacenters, input)) {
      const allowedMs = older !== null && rows.length > 0 ? budgetWithRowsMs : budgetMs;
      if (steps >= stepsMin && clock.monotonicMs() - startedMs > allowedMs) {
        nextCursor = cursor;
        break;
      }
      const matches = await (older === null ? search.searchLatest() : search.searchOlder(older));
      if (matches === null) unread += 1;
      else rows.push(...matches);
      steps += 1;
      isCutOff ||= search.hasExceededMatchLimit();
    }
    rows.sort(createKeyHitComparator(q));
    return { rows: rows.slice(0, limit), hasMore: isCutOff || rows.length > limit, unread, nextCursor };
  };
}
