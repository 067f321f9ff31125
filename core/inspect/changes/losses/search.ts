import { countRecords } from "#core/engine/archive/changes/index.ts";
import { ContentsIndexError } from "#core/engine/archive/contents-index/index.ts";
import type { SeenClock } from "#core/kernel/clock.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { type Datacenter, keyOf } from "#core/kernel/permission.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { OwnDeletions } from "./find-absent.ts";
import { follow } from "./follow.ts";
import { createJudge, type JudgeDeps } from "./judge.ts";
import type { Followed, Look } from "./look.ts";
import { isLarge, isLater } from "./loss.ts";
import {
  type IndexDeps,
  type Lists,
  liveCounts,
  liveSight,
  openIndex,
  snapshotSight,
  unreadableIndex,
} from "./sight.ts";
import type { Taken } from "./store.ts";

export type Search = ReturnType<typeof createSearch>;
export type SearchDeps = IndexDeps &
  JudgeDeps & {
    clusters: Pick<ClusterService, "exists" | "get">;
    /** The latest restore between two times that may have replaced all data. */
    restoredIn: (dc: Datacenter, since: Date, until: Date) => Promise<{ snapshotId: string } | null>;
    deletedIn: (dc: Datacenter, since: Date, until: Date) => Promise<OwnDeletions>;
    /** Writes the summaries of new snapshots, which say what is usual and routine. */
    summarize: () => Promise<void>;
    clock: SeenClock;
    log: Logger;
  };

/** Shows the judge each new snapshot, oldest first, and the lists of the live check. It stores what the judge finds. */
export function createSearch(deps: SearchDeps) {
  const { store, clusters, usualCounts, clock, log } = deps;
  const judge = createJudge(deps);
  const stopping = new AbortController();
  const turns = new Map<string, Promise<unknown>>();

  /** One look at a time for each datacenter, because each builds on the one before. */
  function inTurn<T>(dc: Datacenter, work: () => Promise<T>): Promise<T> {
    const turn = (turns.get(keyOf(dc)) ?? Promise.resolve()).then(work, work);
    turns.set(keyOf(dc), turn);
    return turn;
  }

  /** After a restore, the datacenter is meant to have what the restored snapshot has. */
  async function baseAfter(dc: Datacenter, last: Taken, until: Date): Promise<Taken | null> {
    const restored = await deps.restoredIn(dc, last.takenAt, until);
    return restored === null ? last : store.good(restored.snapshotId);
  }

  async function prepare({ clusterId, datacenter }: Datacenter, last: Taken | null, at: Date) {
    const { name, removalPercent, watchedFolders } = await clusters.get(clusterId);
    const open: Look["open"] = async (id, mayMake) =>
      id === null ? null : openIndex(deps, id, mayMake ? stopping.signal : null);
    const snapshot = last && (await baseAfter({ clusterId, datacenter }, last, at));
    const index = snapshot && (await open(snapshot.id));
    const base = snapshot &&
      index && { ...snapshot, index, counts: (await usualCounts.countsOf(snapshot.id)) ?? {} };
    // An unreadable plan explains nothing, and must not stop the search.
    const deleted =
      last && (await deps.deletedIn({ clusterId, datacenter }, last.takenAt, at).catch(() => null));
    return {
      clusterId,
      datacenter,
      clusterName: name,
      percent: removalPercent,
      watchedFolders,
      at,
      base,
      deleted,
      open,
    };
  }

  /** @returns the open losses */
  async function take(look: Look): Promise<Followed[]> {
    const stored = await store.followed(look);
    const followed: Followed[] = [];
    for (const loss of stored) followed.push(await follow(loss, look));
    // The usual counts depend on which losses have ended.
    await store.save(stored, followed);
    const known = followed.filter(({ endedAt, markedBy }) => endedAt === null || markedBy !== null);
    const found = await judge(look, known);
    const losses = found.losses.map((loss) => shownIn(loss, look));
    const open = losses.filter(({ endedAt }) => endedAt === null);
    await store.save(known, losses);
    if (look.snapshotId !== null)
      await store.noteShown(look.snapshotId, open.find(isLarge)?.id ?? found.restoreId);
    return open;
  }

  async function searchSnapshot(dc: Datacenter, { id, takenAt, seenAt }: Taken): Promise<void> {
    const index = await openIndex(deps, id);
    if (index === null) return;
    const common = await prepare(dc, await store.takenUntil(dc, seenAt.getTime() - 1), takenAt);
    const counts = await countRecords(index, common.watchedFolders);
    await take({ ...common, seenAt, snapshotId: id, sight: snapshotSight(index), counts });
  }

  const snapshots = (dc: Datacenter): Promise<void> =>
    inTurn(dc, async () => {
      for (const snapshot of await store.unsearched(dc, clock.seenMs())) {
        // Snapshots outlive their cluster.
        if (!(await clusters.exists(dc.clusterId))) return;
        await searchSnapshot(dc, snapshot).catch((error: unknown) => {
          if (!(error instanceof ContentsIndexError)) throw error;
          log.warn({ err: error, snapshotId: snapshot.id }, "snapshot could not be searched for losses");
        });
        await store.noteSearched(dc, snapshot.seenAt);
      }
    });

  return {
    baseAfter,
    snapshots,
    /** Resolves when all snapshots of a datacenter were searched. */
    async catchUp(dc: Datacenter): Promise<void> {
      if ((await store.unsearched(dc, clock.seenMs())).length === 0) return;
      await deps.summarize();
      await snapshots(dc);
    },
    /**
     * @param latest the latest snapshot before the lists were read
     * @returns `isSettled`: whether the same lists would show nothing new later
     */
    live: (dc: Datacenter, latest: Taken, lists: Lists): Promise<{ isSettled: boolean }> =>
      inTurn(dc, async () => {
        const seenAt = new Date(clock.seenMs());
        if ((await store.takenUntil(dc, seenAt.getTime()))?.id !== latest.id) return { isSettled: false };
        const common = await prepare(dc, latest, new Date(clock.nowMs()));
        const { base, at } = common;
        const index = base?.index ?? (await openIndex(deps, latest.id));
        if (index === null) throw unreadableIndex();
        const counts = base === null ? {} : await liveCounts(lists, index, base.counts);
        const open = await take({
          ...common,
          seenAt,
          snapshotId: null,
          sight: liveSight(lists, index),
          counts,
        });
        return {
          isSettled: open.every(({ isSeenTwice, startedAt }) => isSeenTwice || isLater(at, startedAt)),
        };
      }),
    stop: async (): Promise<void> => stopping.abort(),
  };
}

/** From its first snapshot on, no look can find the records of a marked loss again, so it can forget them. */
function shownIn(loss: Followed, { snapshotId, at, seenAt }: Look): Followed {
  if (snapshotId === null || loss.missingInId !== null || seenAt < loss.seenAt) return loss;
  return {
    ...loss,
    missingInId: snapshotId,
    missingInAt: at,
    missing: loss.endedAt === null ? loss.missing : null,
  };
}
