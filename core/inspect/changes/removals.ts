import type { z } from "zod";
import { countRecords, type RecordCounts } from "#core/engine/archive/changes/index.ts";
import type { Tx } from "#core/engine/db/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import { longAgo, type SeenClock } from "#core/kernel/clock.ts";
import { dayMs } from "#core/kernel/durations.ts";
import { conflict, noSuch } from "#core/kernel/errors.ts";
import { newRemovalId } from "#core/kernel/ids.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { type Datacenter, keyOf } from "#core/kernel/permission.ts";
import { readTimeCursor, toTimePage } from "#core/kernel/time-pages.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import type { RemovalFacts } from "#core/platform/clusters/contract.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { RemovalsPage, removalsInput } from "./contract.ts";
import type { RemovalStore } from "./removal-store.ts";
import { toLost, toUsual, viewOf } from "./removal-view.ts";
import { lostWords } from "./removal-words.ts";
import { findLost, follow, hasUsual, type Lost, type Reason, referencesAt, usualDays } from "./rule.ts";
import type { RemovalRecord } from "./store.ts";

export type Removals = ReturnType<typeof createRemovals>;

/** Snapkeep's own writes into a datacenter, which explain missing records. */
export type OwnWrites = {
  /** The latest restore that may have replaced all data. */
  restored: { id: string; snapshotId: string; at: Date } | null;
  /** Undone partial restores, with the maximum number of records that each removed. */
  undone: readonly { at: Date; removed: RecordCounts }[];
};

export type RemovalDeps = {
  store: RemovalStore;
  clusters: Pick<ClusterService, "get" | "list">;
  contents: Pick<ContentsService, "openWhole">;
  ownWrites: (dc: Datacenter, since: Date, until: Date) => Promise<OwnWrites>;
  /** How long to wait before a second snapshot can confirm a removal. */
  removalCheckMs: number;
  clock: SeenClock;
  log: Logger;
};

/** A new snapshot by Snapkeep, with its counts. */
export type Judged = Datacenter & { id: string; takenAt: Date; counts: RecordCounts };

/**
 * Written together with the summary of a snapshot. @returns the ID of the removal that it shows, or of the restore that
 * explains one.
 */
export type Verdict = (tx: Tx) => Promise<string | null>;

/** How long the last full snapshot stays after a confirmation. */
const keptAfterMs = 30 * dayMs;
const historyMs = usualDays * dayMs;
const nothing: Verdict = async () => null;

/** Detects when a large part of a datacenter's records is gone, and protects the last snapshot with them. */
export function createRemovals(deps: RemovalDeps) {
  const { store, clusters, contents, clock, log, removalCheckMs } = deps;

  /** Open removals in existing clusters whose alert is on. */
  async function standing(): Promise<RemovalRecord[]> {
    const all = await store.standing();
    if (all.length === 0) return [];
    const watched = (await clusters.list()).filter(({ removalPercent }) => removalPercent > 0);
    const ids = new Set(watched.map(({ id }) => id));
    return all.filter(({ clusterId }) => ids.has(clusterId));
  }

  async function find(id: string, tx?: Tx): Promise<RemovalRecord> {
    const found = await store.find(id, tx);
    if (found === null) throw noSuch("removal");
    return found;
  }

  /** Also works for an uploaded archive without a datacenter. Returns null if it can't be read any more. */
  async function countsOf(snapshotId: string): Promise<RecordCounts | null> {
    const stored = await store.countsOf(snapshotId);
    if (stored !== null) return stored;
    const index = await contents.openWhole(snapshotId, null).catch(() => null);
    return index === null ? null : countRecords(index);
  }

  /** What the usual counts before a time are found from. `explained`: the reasons, and the latest restore. */
  async function usualBefore(dc: Datacenter, at: Date, counts: RecordCounts | null = null) {
    const since = new Date(at.getTime() - historyMs);
    const { restored, undone } = await deps.ownWrites(dc, since, at);
    const span = { since, until: at, restoreId: restored?.id ?? "" };
    const recent = await store.history(dc, span);
    const older = await store.latestUntil(dc, since);
    const history = [...recent, ...older];
    const confirmed = await store.confirmedSince(dc, since);
    const reasons: Reason[] = [
      ...undone.map(({ at, removed }) => ({ atMs: at.getTime(), fewer: removed })),
      ...confirmed.map((row) => ({
        atMs: row.confirmedAt?.getTime() ?? 0,
        most: Object.fromEntries(toLost(row).map(({ name, left }) => [name, left])),
      })),
    ];
    if (restored === null) return { history, reasons, explained: reasons, restoreId: null };
    const atMs = restored.at.getTime();
    // If the archive can't be read any more, uses the first snapshot after it.
    const most =
      (await countsOf(restored.snapshotId)) ??
      history.findLast((one) => one.atMs > atMs)?.counts ??
      counts ??
      {};
    return { history, reasons, explained: [...reasons, { atMs, most }], restoreId: restored.id };
  }

  /**
   * The latest good snapshot with the usual records.
   * @param lost see `hasUsual`
   */
  async function findFull(dc: Datacenter, usual: RecordCounts, lost?: readonly Lost[]) {
    for await (const one of store.kept(dc)) if (hasUsual(one.counts, usual, lost)) return one;
    return null;
  }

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

    /** The types for which a snapshot would raise a removal now, if it lacked these numbers of records. */
    async wouldRaise(dc: Datacenter, fewer: RecordCounts): Promise<string[]> {
      const nowMs = clock.nowMs();
      const { history, explained } = await usualBefore(dc, new Date(nowMs + 1));
      const references = referencesAt(nowMs, history, explained);
      const left = Object.entries(fewer).map(([name, count]) => [
        name,
        Math.max(0, (references.last?.[name] ?? 0) - count),
      ]);
      const { removalPercent } = await clusters.get(dc.clusterId);
      return findLost(Object.fromEntries(left), references, removalPercent).map(({ name }) => name);
    },

    async page(input: z.output<typeof removalsInput>, reach: Reach): Promise<RemovalsPage> {
      const { cursor, limit, ...scope } = input;
      const found = await store.page({ ...scope, reach }, readTimeCursor(cursor), limit);
      const { rows, nextCursor } = toTimePage(found, limit, ({ startedAt }) => startedAt);
      return { rows: await Promise.all(rows.map((row) => viewOf(row, store))), nextCursor };
    },
    find,

    /** For each datacenter with a removal, by `keyOf`: the last time at which it may have had the records. */
    fullUntil: async (): Promise<ReadonlyMap<string, number>> =>
      new Map(
        (await standing()).map((row) => [
          keyOf(row),
          // The previous snapshot has the later time if the clock was set back in between.
          Math.max(row.startedAt.getTime() - 1, row.beforeAt?.getTime() ?? 0),
        ]),
      ),

    /** Why a snapshot can't be deleted, or null. */
    async whyNeeded(snapshotId: string): Promise<string | null> {
      const found = (await standing()).find(({ fullSnapshotId }) => fullSnapshotId === snapshotId);
      if (found === undefined) return null;
      return `${found.datacenter} has lost ${lostWords(toLost(found))}, and this is the last snapshot that has them. Restore them, or mark the removal as intended first.`;
    },

    /** The removals that raise an alert. */
    async open(
      lostIn: (row: RemovalRecord) => Promise<Lost[]>,
    ): Promise<(Datacenter & { removal: RemovalFacts })[]> {
      const all = (await standing()).filter(({ state }) => state === "open");
      return Promise.all(
        all.map(async (row) => {
          const full = row.fullSnapshotId === null ? null : await store.keptAt(row.fullSnapshotId);
          const { id, clusterId, datacenter, beforeAt, startedAt } = row;
          const lastFull = full === null ? null : { id: full.id, takenAt: full.takenAt.toISOString() };
          const times = { after: beforeAt?.toISOString() ?? null, before: startedAt.toISOString() };
          return {
            clusterId,
            datacenter,
            removal: { id, lost: lostWords(await lostIn(row)), ...times, lastFull },
          };
        }),
      );
    },

    /** @throws AppError `conflict` if it is neither suspected nor open. */
    async confirm(id: string, by: { name: string; reason: string }, tx: Tx): Promise<void> {
      const row = await find(id, tx);
      if (row.state === "over") throw conflict("The records are back. There is nothing to confirm.");
      if (row.state === "confirmed")
        throw conflict(`${row.confirmedBy ?? "Another user"} has already confirmed this.`);
      await confirm(row, by, tx);
    },

    /**
     * The latest snapshot of a datacenter with the usual records, and the snapshots with records that were removed
     * since.
     */
    async full(dc: Datacenter): Promise<{ latest: string | null; before: ReadonlySet<string> }> {
      const now = new Date(clock.nowMs());
      const { history, explained } = await usualBefore(dc, now);
      const { usual } = referencesAt(now.getTime(), history, explained);
      const latest = (await findFull(dc, usual, []))?.id ?? null;
      // Small losses raise no alert, but users may still need the snapshot.
      const before = new Set([(await findFull(dc, usual))?.id ?? ""]);
      for (const row of await store.standing({ ...dc, reach: null })) before.add(row.fullSnapshotId ?? "");
      for (const row of await store.confirmedSince(dc, new Date(0)))
        if ((row.confirmedSeen ?? row.startedAt) > longAgo(clock, keptAfterMs))
          before.add(row.fullSnapshotId ?? "");
      return { latest, before: new Set([...before].filter((id) => id !== latest)) };
    },
  };
}
