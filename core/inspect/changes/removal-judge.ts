import type { RecordCounts } from "#core/engine/archive/changes/index.ts";
import type { Tx } from "#core/engine/db/index.ts";
import type { SeenClock } from "#core/kernel/clock.ts";
import { newRemovalId } from "#core/kernel/ids.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { Datacenter } from "#core/kernel/permission.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { RemovalStore } from "./removal-store.ts";
import { toLost, toUsual } from "./removal-view.ts";
import { findLost, follow, type Reason, referencesAt } from "./rule.ts";
import type { RemovalRecord } from "./store.ts";
import type { createUsualCounts } from "./usual-counts.ts";

/** A new snapshot by Snapkeep, with its counts. */
export type Judged = Datacenter & { id: string; takenAt: Date; counts: RecordCounts };

/**
 * Written together with the summary of a snapshot. @returns the ID of the removal that it shows, or of the restore that
 * explains one.
 */
export type Verdict = (tx: Tx) => Promise<string | null>;

const nothing: Verdict = async () => null;

/** Changes the state of removals: a snapshot begins, continues or ends one, and a confirmation closes it. */
export function createRemovalJudge(deps: {
  store: RemovalStore;
  clusters: Pick<ClusterService, "get">;
  usualCounts: ReturnType<typeof createUsualCounts>;
  removalCheckMs: number;
  clock: SeenClock;
  log: Logger;
}) {
  const { store, clusters, clock, log, removalCheckMs } = deps;
  const { usualBefore, findFull } = deps.usualCounts;

  /** Handles the first snapshot that lacks a large part. */
  async function begin(one: Judged, percent: number, clusterName: string): Promise<Verdict> {
    const { clusterId, datacenter, takenAt, counts } = one;
    const { history, reasons, explained, restoreId } = await usualBefore(one, takenAt, counts);
    const lostWith = (all: readonly Reason[]) => {
      const references = referencesAt(takenAt.getTime(), history, all);
      return { usual: references.usual, lost: findLost(counts, references, percent) };
    };
    const { usual, lost } = lostWith(explained);
    if (lost.length === 0) return async () => (lostWith(reasons).lost.length > 0 ? restoreId : null);
    const usualThen = { ...usual, ...Object.fromEntries(lost.map(({ name, usual }) => [name, usual])) };
    const full = await findFull(one, usualThen, lost);
    const beforeMs = full?.atMs ?? history[0]?.atMs;
    const row: RemovalRecord = {
      id: newRemovalId(),
      ...{ clusterId, clusterName, datacenter },
      state: "suspected",
      snapshotId: one.id,
      startedAt: takenAt,
      beforeAt: beforeMs === undefined ? null : new Date(beforeMs),
      lostJson: JSON.stringify(lost),
      usualJson: JSON.stringify(usualThen),
      fullSnapshotId: full?.id ?? null,
      ...{ confirmedBy: null, confirmedAt: null, confirmedSeen: null, reason: null, endedAt: null },
    };
    log.warn({ removalId: row.id, datacenter, lost }, "a large part of a datacenter's records is gone");
    return async (tx) => {
      await store.put(row, tx);
      return row.id;
    };
  }

  /** Handles each later snapshot. */
  async function goOn(standing: RemovalRecord, one: Judged, percent: number): Promise<Verdict> {
    const before = {
      state: standing.state === "open" ? ("open" as const) : ("suspected" as const),
      startedMs: standing.startedAt.getTime(),
      lost: toLost(standing),
      usual: toUsual(standing),
    };
    const next = { atMs: one.takenAt.getTime(), counts: one.counts };
    const { state, lost } = follow(before, next, { percent, removalCheckMs });
    const isOver = lost.length === 0;
    const full = isOver ? null : await findFull(one, before.usual, lost);
    return async (tx) => {
      const row = await store.find(standing.id, tx);
      // A user has confirmed it in the meantime.
      if (row === null || row.state !== standing.state) return null;
      const change = isOver
        ? { state: "over" as const, endedAt: new Date(clock.nowMs()) }
        : { state, lostJson: JSON.stringify(lost), fullSnapshotId: full?.id ?? row.fullSnapshotId };
      await store.put({ ...row, ...change }, tx);
      return isOver ? null : row.id;
    };
  }

  async function confirm(row: RemovalRecord, by: { name: string; reason: string }, tx: Tx): Promise<void> {
    const confirmed = {
      state: "confirmed",
      confirmedBy: by.name,
      reason: by.reason,
      confirmedAt: new Date(clock.nowMs()),
      confirmedSeen: new Date(clock.seenMs()),
    } as const;
    await store.put({ ...row, ...confirmed }, tx);
    await store.countAgain(row, tx);
  }

  return {
    /** Judges the latest snapshot of a datacenter. */
    async judge(one: Judged): Promise<Verdict> {
      const cluster = await clusters.get(one.clusterId).catch(() => null);
      // The cluster was removed.
      if (cluster === null) return nothing;
      const [standing] = await store.standing({ ...one, reach: null });
      if (standing === undefined) return begin(one, cluster.removalPercent, cluster.name);
      if (cluster.removalPercent === 0)
        return async (tx) => {
          await confirm(standing, { name: "snapkeep", reason: "The alert was turned off." }, tx);
          return null;
        };
      if (standing.snapshotId === one.id) return async () => standing.id;
      return goOn(standing, one, cluster.removalPercent);
    },

    confirm,
  };
}
