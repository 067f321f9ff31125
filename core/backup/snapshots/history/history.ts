import type { z } from "zod";
import type { SeenClock } from "#core/kernel/clock.ts";
import { createNotFoundError } from "#core/kernel/errors.ts";
import { parseRestoreNote } from "#core/kernel/restore-note.ts";
import { type Datacenter, type Scope, toScopeKey } from "#core/kernel/scope.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import type {
  ChartsInput,
  listInput,
  SnapshotDetail,
  SnapshotPage,
  SnapshotRow,
  SnapshotStatus,
  SnapshotSummary,
  trendsInput,
} from "../contract.ts";
import type { SnapshotRecord, SnapshotStore } from "../store.ts";
import type { createDiskSpace } from "../storing/disk-space.ts";
import { toSnapshotRow } from "./rows.ts";
import { loadSnapshotCharts, readLatest, summarize, withSlack } from "./summary.ts";
import { loadSnapshotTrends } from "./trends.ts";

/** Reads the history of snapshots: lists, summaries, and the latest ones of a datacenter. It changes nothing. */
export function createHistory(deps: {
  store: SnapshotStore;
  diskSpace: ReturnType<typeof createDiskSpace>;
  clock: SeenClock;
  recordsFault: () => string | null;
  row: (id: string) => Promise<SnapshotRecord>;
  /** The progress of a running snapshot, which is newer than its row. */
  getLiveProgress: (id: string) => Parameters<typeof toSnapshotRow>[1];
  loadSnapshotDetail: (snapshot: SnapshotRecord, reach?: Reach) => Promise<SnapshotDetail>;
}) {
  const { store, diskSpace, clock, row, getLiveProgress, loadSnapshotDetail } = deps;

  return {
    /** @param reach where the caller can read; null: everywhere. */
    async page(input: z.output<typeof listInput>, reach: Reach = null): Promise<SnapshotPage> {
      const page = await store.page(input, reach);
      const rows = page.rows.map((snapshot) => toSnapshotRow(snapshot, getLiveProgress(snapshot.id)));
      return { ...page, rows: rows.map(await readNotedRestores(store, rows)) };
    },
    async get(id: string, reach?: Reach): Promise<SnapshotDetail> {
      const detail = await loadSnapshotDetail(await row(id), reach);
      return (await readNotedRestores(store, [detail]))(detail);
    },
    /** The datacenter of a snapshot. @throws AppError `not_found`. */
    async readScope(id: string): Promise<Scope> {
      const scope = await store.readScope(id);
      if (scope === null) throw createNotFoundError("snapshot");
      return scope;
    },
    /** Datacenters with at least one snapshot attempt. */
    datacenters: () => store.datacenters(null),
    /** The datacenters of which Snapkeep itself has taken a good snapshot. */
    takenDatacenters: () => store.takenDatacenters(),
    async summary(reach: Reach = null, { history = true } = {}): Promise<SnapshotSummary> {
      const summary = await summarize(store, clock.nowMs(), reach, history);
      const sizes = summary.datacenters.map(({ lastGood }) => lastGood?.archiveBytes ?? 0);
      return { ...summary, store: await diskSpace.state(sizes), recordsFault: deps.recordsFault() };
    },
    async status(reach: Reach): Promise<SnapshotStatus> {
      const recent = await store.recent(reach, new Date(clock.nowMs()));
      return {
        ...(await store.readStoredTotals(reach)),
        freeBytes: (await diskSpace.state([])).freeBytes,
        recent: recent.map((snapshot) => toSnapshotRow(snapshot, getLiveProgress(snapshot.id))),
      };
    },
    trends: (reach: Reach, filter: z.output<typeof trendsInput>) =>
      loadSnapshotTrends(store, clock.nowMs(), reach, filter),
    charts: (reach: Reach, filter: ChartsInput) => loadSnapshotCharts(store, clock.nowMs(), reach, filter),
    async latest(sizesMax: number) {
      const latest = await readLatest(store, clock.nowMs(), sizesMax);
      const sizes = [...latest.good.values()].map(({ archiveBytes }) => archiveBytes ?? 0);
      return { ...latest, store: await diskSpace.state(sizes), recordsFault: deps.recordsFault() };
    },
    lastSuggested: (datacenters: readonly Datacenter[]) =>
      store.lastSuggested(datacenters, withSlack(clock.nowMs())),
    lastGood: (datacenters: readonly Datacenter[], until = withSlack(clock.nowMs())) =>
      store.lastGood(datacenters, until),
    lastVerified: (datacenters: readonly Datacenter[]) =>
      store.lastVerified(datacenters, withSlack(clock.nowMs())),
    lastAttempts: (datacenters: readonly Datacenter[]) =>
      store.lastAttempts(datacenters, withSlack(clock.nowMs())),

    /** The latest good snapshot of a datacenter, from any source. */
    newestVerified: async (clusterId: string, datacenter: string): Promise<string | null> =>
      (await store.newestVerified(clusterId, datacenter, new Date(clock.nowMs())))?.id ?? null,

    listKeptSnapshots: store.listKeptSnapshots,
    keptDatacenters: store.keptDatacenters,
    /** The latest finished attempt to take a snapshot. */
    async newestAttempt(dc: Datacenter) {
      const attempt = (await store.lastAttempts([dc], new Date(clock.nowMs()))).get(toScopeKey(dc));
      return attempt === undefined ? null : { ...attempt, takenAt: new Date(attempt.takenAt) };
    },
    findLatestUploadTime: store.findLatestUploadTime,
    lastProven: store.lastProven,
    runningAnywhere: store.runningAnywhere,
    pinsThatEnded: () => store.pinsThatEnded(new Date(clock.nowMs()), new Date(clock.seenMs())),

    /** The snapshot of a request, or null if it was never created. */
    async findByRequest(requestId: string): Promise<SnapshotDetail | null> {
      const snapshot = await store.findByRequest(requestId);
      return snapshot === null ? null : loadSnapshotDetail(snapshot);
    },

    /** The size and duration of a datacenter's last stored snapshot, as an estimate for the next one. */
    async readLastSizeAndDuration(clusterId: string, datacenter: string) {
      const snapshot = await store.lastKept(clusterId, datacenter);
      const bytes = snapshot?.archiveBytes ?? null;
      return { bytes: bytes === null ? null : Number(bytes), ms: snapshot?.durationMs ?? null };
    },

    countRunning: (clusterId: string, datacenter: string) => store.countRunning(clusterId, datacenter),
  };
}

/** @returns a function that adds `noteRestoredTo` to each of these rows. */
async function readNotedRestores(
  store: Pick<SnapshotStore, "restoresAmong">,
  rows: readonly Pick<SnapshotRow, "note">[],
) {
  const ids = rows.map(({ note }) => parseRestoreNote(note)?.id).filter((id) => id !== undefined);
  const restores = ids.length === 0 ? [] : await store.restoresAmong(ids);
  return <Row extends SnapshotRow>(row: Row): Row => {
    const restore = restores.find(({ id }) => id === parseRestoreNote(row.note)?.id);
    // Users can write any note, and their roles may not cover another datacenter.
    return restore?.snapshotTakenAt && toScopeKey(restore) === toScopeKey(row)
      ? { ...row, noteRestoredTo: restore.snapshotTakenAt.toISOString() }
      : row;
  };
}
