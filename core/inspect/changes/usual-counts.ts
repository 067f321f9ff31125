import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { countLastingRecords, type LastingRecordCounts } from "#core/engine/archive/changes/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { CountStore } from "./count-store.ts";
import { isLargeLoss, type StoredLoss, wasLargeAtTime } from "./losses/loss.ts";
import { toCountName } from "./losses/lost-counts.ts";
import { isLossIntended, isLossOpen } from "./losses/state.ts";
import type { LossStore } from "./losses/store.ts";
import {
  findLastCompleteSnapshot,
  findReferenceCounts,
  getUsualPeriod,
  hasUsualCountsOfSample,
  type LostCount,
  type LowerCountExplanation,
  lacksFewAtMost,
  scalingCountNames,
  type TimedCounts,
} from "./rule/counts.ts";

/** What partial restores and their undos have done to the counts, at most. */
export type OwnWrites = {
  /** `counts`: what it has created. `deletedCount`: keys and config entries that its snapshot lacks. */
  writes: readonly (TimedCounts & { snapshotId: string; deletedCount: number })[];
  undos: readonly LowerCountExplanation[];
};

const toLeftCounts = ({ lostCounts }: StoredLoss): LastingRecordCounts =>
  Object.fromEntries(lostCounts.map(({ name, left }) => [name, left]));

/** A mark only explains the records of its own loss, and not those of another open one. */
function explainIntendedLoss(loss: StoredLoss): LowerCountExplanation {
  const removed: Record<string, number> = {};
  for (const { kind, count } of loss.parts)
    removed[toCountName(kind)] = (removed[toCountName(kind)] ?? 0) + count;
  return { untilMs: loss.grewAt.getTime(), removed, least: loss.counts, left: toLeftCounts(loss) };
}

/** A fleet that has come back without a restore was only scaled down, and can do that again. */
const toScaledDownCounts = ({ lostCounts, counts }: StoredLoss): LastingRecordCounts =>
  Object.fromEntries(
    lostCounts
      .filter(({ name }) => scalingCountNames.includes(name))
      .map(({ name, left }) => [name, counts[name] ?? left]),
  );

export type UsualCounts = ReturnType<typeof createUsualCounts>;

/** Reads how many records a datacenter usually has, and which snapshot still has them. */
export function createUsualCounts(deps: {
  store: CountStore;
  lossStore: Pick<LossStore, "listLargeSince" | "listLossesExplainingLowCounts">;
  contents: Pick<ContentsService, "openForSinglePass" | "openWithoutCreating">;
  snapshots: Pick<SnapshotService, "getEarlyCounts">;
  ownWrites: (dc: Datacenter, since: Date, until: Date) => Promise<OwnWrites>;
}) {
  const { store, contents } = deps;

  /** Also works for an uploaded archive without a datacenter. Returns null if it can't be read any more. */
  async function readRecordCounts(
    snapshotId: string,
    openIndex = (id: string) => contents.openForSinglePass(id, null),
  ): Promise<LastingRecordCounts | null> {
    const counts = (await store.readRecordCounts(snapshotId)) ?? deps.snapshots.getEarlyCounts(snapshotId);
    if (counts !== null) return counts;
    const index = await openIndex(snapshotId).catch(() => null);
    return index === null ? null : countLastingRecords(index);
  }

  /**
   * Why a datacenter's counts have changed in a period.
   * @returns `intended`: marks, undos and the deletions of plans. `refills`: what partial restores have created.
   * `restores`: the full restores that weren't rolled back, the latest last. A rollback discards what was written from its
   * `fromMs` on, and `left` is null if the archive can't be read any more.
   */
  async function readCountChanges(dc: Datacenter, since: Date, until: Date) {
    const losses = await deps.lossStore.listLossesExplainingLowCounts(dc);
    const { writes, undos } = await deps.ownWrites(dc, since, until);
    const intended = [...undos, ...losses.filter(isLossIntended).map(explainIntendedLoss)];
    for (const { atMs, snapshotId, deletedCount } of writes.filter(({ deletedCount }) => deletedCount > 0)) {
      const least = (await readRecordCounts(snapshotId)) ?? {};
      intended.push({ untilMs: atMs, removed: { keys: deletedCount, config: deletedCount }, least });
    }
    const rows = await store.listRestores(dc, since, until);
    const findSendTimeMs = (id: string | null) =>
      rows.find((row) => row.id === id)?.firstByteSentAt?.getTime() ?? 0;
    const restores = [];
    for (const { id, snapshotId, returnOf } of rows)
      if (rows.every((later) => later.returnOf !== id)) {
        const left = await readRecordCounts(snapshotId);
        restores.push({
          id,
          snapshotId,
          fromMs: findSendTimeMs(returnOf),
          untilMs: findSendTimeMs(id),
          left,
        });
      }
    return { intended, refills: writes, restores, openLargeLosses: losses.filter(isLossOpen) };
  }

  /**
   * The counts and explanations that give the usual counts at a time. What an open loss or the latest restore has left was
   * reported or chosen, so only a further fall counts. The last explanation is that of `restoreId`, if there is one.
   */
  async function readCountHistory(dc: Datacenter, at: Date, counts: LastingRecordCounts | null = null) {
    const { since } = getUsualPeriod(at);
    const { intended, restores, openLargeLosses } = await readCountChanges(dc, since, at);
    const restore = restores.at(-1);
    const recent = await store.listCountsInPeriod(dc, { since, until: at, restoreId: restore?.id ?? "" });
    const older = await store.listLatestCountsUntil(dc, since);
    const formerLargeLosses = (await deps.lossStore.listLargeSince(dc, since)).filter(
      (loss) => !isLossOpen(loss) || !isLargeLoss(loss),
    );
    // A summary that was written after its search doesn't name the loss that it shows.
    const history = [...recent, ...older].filter(
      ({ atMs }) => !formerLargeLosses.some((loss) => wasLargeAtTime(loss, atMs)),
    );
    const explanations: LowerCountExplanation[] = [
      ...intended,
      ...openLargeLosses.map((loss) => ({ untilMs: loss.grewAt.getTime(), left: toLeftCounts(loss) })),
      ...formerLargeLosses
        .filter(({ restoredBy }) => restoredBy === null)
        .map((loss) => ({ untilMs: at.getTime(), left: toScaledDownCounts(loss) })),
    ];
    if (restore === undefined) return { history, explanations, restoreId: null };
    const { untilMs } = restore;
    const left = restore.left ?? history.findLast(({ atMs }) => atMs > untilMs)?.counts ?? counts ?? {};
    return { history, explanations: [...explanations, { untilMs, left }], restoreId: restore.id };
  }

  /** The last snapshot before a drain: one with the whole usual number, unless that is a day older than a nearly full one. */
  async function findSnapshotBeforeFall(dc: Datacenter, lostCounts: readonly LostCount[], until: Date) {
    const usualCounts = Object.fromEntries(lostCounts.map(({ name, usual }) => [name, usual]));
    const snapshots = (await store.listVerifiedCounts(dc)).filter(({ atMs }) => atMs <= until.getTime());
    const nearlyFull = findLastCompleteSnapshot(snapshots, usualCounts);
    if (nearlyFull === undefined) return null;
    const full = findLastCompleteSnapshot(snapshots, usualCounts, (count, usual) => count >= usual);
    return full !== undefined && nearlyFull.atMs - full.atMs <= dayMs ? full : nearlyFull;
  }

  /**
   * By `toScopeKey`: the latest good snapshot of each datacenter with the usual records, and the latest one that doesn't
   * even lack a few. Usually both are the latest of all, and one older snapshot proves it without reading a month.
   */
  async function findLatestFullSnapshots(datacenters: readonly Datacenter[], now: Date) {
    const latestByDatacenter = new Map<string, { latest: string | null; withoutLoss: string | null }>();
    for (const { dc, id, counts, sample } of await store.listLatestCountsWithSample(
      datacenters,
      getUsualPeriod(now),
    ))
      if (hasUsualCountsOfSample(counts, sample))
        latestByDatacenter.set(toScopeKey(dc), { latest: id, withoutLoss: id });
    for (const dc of datacenters.filter((candidate) => !latestByDatacenter.has(toScopeKey(candidate)))) {
      const { history, explanations } = await readCountHistory(dc, now);
      const { usual } = findReferenceCounts(now.getTime(), history, explanations);
      const snapshots = await store.listVerifiedCounts(dc);
      latestByDatacenter.set(toScopeKey(dc), {
        latest: findLastCompleteSnapshot(snapshots, usual, lacksFewAtMost)?.id ?? null,
        withoutLoss: findLastCompleteSnapshot(snapshots, usual)?.id ?? null,
      });
    }
    return latestByDatacenter;
  }

  return {
    readRecordCounts: (snapshotId: string) => readRecordCounts(snapshotId),
    /** For pages, which get null instead of waiting while an index is created. */
    readReadyRecordCounts: (snapshotId: string) => readRecordCounts(snapshotId, contents.openWithoutCreating),
    readCountChanges,
    readCountHistory,
    findSnapshotBeforeFall,
    findLatestFullSnapshots,
  };
}
