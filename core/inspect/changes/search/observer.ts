import { countLastingRecords } from "#core/engine/archive/changes/index.ts";
import type { ReplicatingDatacenter } from "#core/engine/archive/compare/index.ts";
import { readPrimaryIfSecondary } from "#core/engine/consul/index.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { findRestoreObstacle } from "#core/platform/clusters/names.ts";
import {
  createLiveInventory,
  createSnapshotInventory,
  createUnreadableIndexError,
  estimateLiveCounts,
  type IndexDeps,
  type LiveNameLists,
  openIndexWithRetry,
} from "../losses/inventory.ts";
import { toNameSet } from "../losses/missing.ts";
import type { LossStore, SearchableSnapshot } from "../losses/store.ts";
import { toWatchedPrefixes } from "../names.ts";
import { youngRecordMs } from "../rule/ages.ts";
import type { AddLossesDeps } from "./add-losses.ts";
import type { Observation, OpenSnapshot, OwnDeletions, OwnPartialWrites, OwnRestore } from "./observation.ts";
import { collectWrittenKeys, excludeSnapshotRecords } from "./own-writes.ts";

export type ObserverDeps = IndexDeps &
  Omit<AddLossesDeps, "cleanups"> &
  PrimaryDeps & {
    clusters: Pick<ClusterService, "get">;
    /** The latest restore between two times that may have replaced all data. */
    findReplacingRestore: (dc: Datacenter, since: Date, until: Date) => Promise<OwnRestore | null>;
    readDeletedNames: (dc: Datacenter, since: Date, until: Date) => Promise<OwnDeletions>;
    readPartialWrites: (dc: Datacenter, since: Date, until: Date) => Promise<OwnPartialWrites>;
  };

/** Turns a snapshot or the lists of a deletion check into an observation. In each function, `last` is the snapshot before. */
export function createObservationReader(deps: ObserverDeps, stopping: AbortSignal) {
  const { store, clusters, usualCounts, clock } = deps;
  const findPrimary = createPrimaryFinder(deps);
  const open: Observation["open"] = (id, mayMake) => openIndexWithRetry(deps, id, mayMake ? stopping : null);

  /** After a restore, the datacenter is meant to have what the restored snapshot has. */
  async function findBaseSnapshot(dc: Datacenter, last: SearchableSnapshot | null, until: Date) {
    const restore = last && (await deps.findReplacingRestore(dc, last.takenAt, until));
    return { restore, base: restore === null ? last : await store.findGoodSnapshot(restore.snapshotId) };
  }

  async function readPartialWrites(
    dc: Datacenter,
    last: SearchableSnapshot | null,
    until: Date,
  ): Promise<Observation["partial"]> {
    const writes = last && (await deps.readPartialWrites(dc, last.takenAt, until).catch(() => null));
    const restores = [];
    for (const { snapshotId, ...names } of writes?.restores ?? [])
      restores.push({ ...names, takenAt: (await store.findGoodSnapshot(snapshotId))?.takenAt ?? null });
    return { restores, undone: writes?.undone ?? null };
  }

  async function readEarlierWrites(dc: Datacenter, from: SearchableSnapshot, until: Date) {
    const { base } = await findBaseSnapshot(dc, from, until);
    return { baseId: base?.id ?? null, keys: collectWrittenKeys(await readPartialWrites(dc, from, until)) };
  }

  /** @returns null if that snapshot is gone, or if a user has seen what was deleted after it, and has marked it. */
  async function openLastBaseBefore(dc: Datacenter, at: Date) {
    const id = await store.findLastSummarizedId(dc, at);
    const last = id === null ? null : await store.findGoodSnapshot(id);
    const { base } = await findBaseSnapshot(dc, last, at);
    return base === null || (await store.hasMarkedLossAfterSnapshot(dc, base.id)) ? null : open(base.id);
  }

  /**
   * An undo reopens the loss that its restore has repaired, and is no new one. There are two exceptions, in which only a
   * new loss can report the restored records:
   * - A user has marked the rest of that loss since, so it stays closed.
   * - The last snapshot before the restore still had them, so their deletion may never have been seen.
   */
  async function addUndoneCreations(
    dc: Datacenter,
    deleted: OwnDeletions | null,
    { undone }: Observation["partial"],
  ): Promise<OwnDeletions | null> {
    if (undone === null || (await store.hasShrunkLossMarkedSince(dc, undone.restoredAt))) return deleted;
    const before = await openLastBaseBefore(dc, undone.restoredAt);
    const { keys, identities } =
      before === null ? undone.deleted : await excludeSnapshotRecords(undone.deleted, before);
    const newIds = undone.restoredIds.filter(({ oldId }) => identities.has(oldId)).map(({ newId }) => newId);
    return {
      keys: toNameSet(keys, deleted?.keys),
      identities: new Set([...identities, ...newIds, ...(deleted?.identities ?? [])]),
    };
  }

  async function loadObservationContext(
    { clusterId, datacenter }: Datacenter,
    last: SearchableSnapshot | null,
    at: Date,
  ) {
    const dc = { clusterId, datacenter };
    const { name, removalPercent, watchedFolders } = await clusters.get(clusterId);
    const { restore, base } = await findBaseSnapshot(dc, last, at);
    const index = base && (await open(base.id));
    // An unreadable plan explains nothing, and must not stop the search.
    const deleted = last && (await deps.readDeletedNames(dc, last.takenAt, at).catch(() => null));
    const partial = await readPartialWrites(dc, last, at);
    return {
      ...dc,
      clusterName: name,
      percent: removalPercent,
      watchedFolders: toWatchedPrefixes(watchedFolders),
      primary: await findPrimary(dc),
      at,
      base: base && index && { ...base, index, counts: (await usualCounts.readRecordCounts(base.id)) ?? {} },
      baseInventory: index && createSnapshotInventory(index),
      restore,
      deleted: await addUndoneCreations(dc, deleted, partial),
      partial,
      readEarlierWrites: (from: SearchableSnapshot, until: Date) => readEarlierWrites(dc, from, until),
      open,
    };
  }

  return {
    findBaseSnapshot,
    async observeSnapshot(
      dc: Datacenter,
      snapshot: SearchableSnapshot & OpenSnapshot,
      last: SearchableSnapshot | null,
    ): Promise<Observation> {
      const { index, takenAt, seenAt } = snapshot;
      const context = await loadObservationContext(dc, last, takenAt);
      const counts = await countLastingRecords(index, context.watchedFolders);
      return {
        ...context,
        seenAt,
        snapshot,
        counts,
        inventory: createSnapshotInventory(index, context.primary),
      };
    },
    async observeLists(dc: Datacenter, lists: LiveNameLists, last: SearchableSnapshot): Promise<Observation> {
      const seenAt = new Date(clock.seenMs());
      const context = await loadObservationContext(dc, last, new Date(clock.nowMs()));
      const index = context.base?.index ?? (await open(last.id));
      if (index === null) throw createUnreadableIndexError();
      const counts = context.base === null ? {} : await estimateLiveCounts(lists, index, context.base.counts);
      return { ...context, seenAt, snapshot: null, counts, inventory: createLiveInventory(lists, index) };
    },
  };
}

type PrimaryDeps = {
  store: Pick<LossStore, "findLatestTakenUntil">;
  clusters: Pick<ClusterService, "getClient">;
  datacenters: () => readonly (Datacenter & Pick<DatacenterHealth, "state">)[];
  clock: SeenClock;
};

/** Finds the primary of a datacenter, if Snapkeep would report a loss there. In doubt, there is none. */
function createPrimaryFinder({ store, clusters, datacenters, clock }: PrimaryDeps) {
  const answers = new Map<string, { primary: ReplicatingDatacenter | null; untilMs: number }>();

  async function fetchPrimary(dc: Datacenter): Promise<ReplicatingDatacenter | null> {
    const cachedAnswer = answers.get(toScopeKey(dc));
    if (cachedAnswer !== undefined && clock.monotonicMs() < cachedAnswer.untilMs) return cachedAnswer.primary;
    try {
      const primary = await readPrimaryIfSecondary(await clusters.getClient(dc.clusterId), dc.datacenter);
      answers.set(toScopeKey(dc), { primary, untilMs: clock.monotonicMs() + hourMs });
      return primary;
    } catch {
      return cachedAnswer?.primary ?? null;
    }
  }

  return async (dc: Datacenter): Promise<ReplicatingDatacenter | null> => {
    const reachableDatacenters = datacenters()
      .filter((candidate) => candidate.clusterId === dc.clusterId && findRestoreObstacle(candidate) === null)
      .map(({ datacenter }) => datacenter);
    const primary =
      reachableDatacenters.length > 1 && reachableDatacenters.includes(dc.datacenter)
        ? await fetchPrimary(dc)
        : null;
    if (primary === null || !reachableDatacenters.includes(primary.datacenter)) return null;
    // An older snapshot can lack records that are old enough to be sent.
    const latest = await store.findLatestTakenUntil(
      { ...dc, datacenter: primary.datacenter },
      clock.seenMs(),
    );
    return latest !== null && clock.seenMs() - latest.seenAt.getTime() <= youngRecordMs ? primary : null;
  };
}
