import type { z } from "zod";
import type { RecordCounts } from "#core/engine/archive/changes/index.ts";
import type { Tx } from "#core/engine/db/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import { longAgo, type SeenClock } from "#core/kernel/clock.ts";
import { dayMs } from "#core/kernel/durations.ts";
import { conflict, noSuch } from "#core/kernel/errors.ts";
import { groupBy } from "#core/kernel/group-by.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { type Datacenter, keyOf } from "#core/kernel/permission.ts";
import { readTimeCursor, toTimePage } from "#core/kernel/time-pages.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import type { RemovalFacts } from "#core/platform/clusters/contract.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { RemovalsPage, removalsInput } from "./contract.ts";
import { createRemovalJudge } from "./removal-judge.ts";
import type { RemovalStore } from "./removal-store.ts";
import { toLost, viewOf } from "./removal-view.ts";
import { lostWords } from "./removal-words.ts";
import { findLost, type Lost, referencesAt } from "./rule.ts";
import type { RemovalRecord } from "./store.ts";
import { createUsualCounts, type OwnWrites } from "./usual-counts.ts";

export type Removals = ReturnType<typeof createRemovals>;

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

/** How long the last full snapshot stays after a confirmation. */
const keptAfterMs = 30 * dayMs;

/** Detects when a large part of a datacenter's records is gone, and protects the last snapshot with them. */
export function createRemovals(deps: RemovalDeps) {
  const { store, clusters, clock } = deps;
  const usualCounts = createUsualCounts(deps);
  const { usualBefore } = usualCounts;
  const { judge, confirm } = createRemovalJudge({ ...deps, usualCounts });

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

  return {
    judge,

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
      const { cursor, limit, ...filter } = input;
      const found = await store.page({ ...filter, reach }, readTimeCursor(cursor), limit);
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
     * By `keyOf`: the latest snapshot of each datacenter with the usual records, and the snapshots with records that
     * were removed since.
     */
    async fullIn(datacenters: readonly Datacenter[]) {
      const found = await usualCounts.latestFull(datacenters, new Date(clock.nowMs()));
      const removals = groupBy(await store.standingOrConfirmed(longAgo(clock, keptAfterMs)), keyOf);
      return new Map(
        [...found].map(([key, { latest, withoutLoss }]) => {
          // Small losses raise no alert, but users may still need the snapshot.
          const before = [withoutLoss, ...(removals.get(key) ?? []).map((row) => row.fullSnapshotId)];
          return [key, { latest, before: before.flatMap((id) => (id === null || id === latest ? [] : id)) }];
        }),
      );
    },
  };
}
