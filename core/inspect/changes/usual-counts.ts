import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { countLastingRecords, type LastingRecordCounts } from "#core/engine/archive/changes/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { CountedSnapshot, CountStore } from "./count-store.ts";
import { isLargeLoss, type StoredLoss, toLossExplanation, wasLargeAtTime } from "./losses/loss.ts";
import { isLossOpen } from "./losses/state.ts";
import type { LossStore } from "./losses/store.ts";
import {
  findReferenceCounts,
  getUsualPeriod,
  hasUsualCount,
  hasUsualCounts,
  hasUsualCountsOfSample,
  type LostCount,
  type LowerCountExplanation,
  scalingCountNames,
} from "./rule/counts.ts";

/** Snapkeep's own writes into a datacenter, which explain missing records. */
export type OwnWrites = {
  /** The latest restore that may have replaced all data. */
  restored: { id: string; snapshotId: string; at: Date } | null;
  /** Undone partial restores, with the maximum number of records that each removed. */
  undone: readonly { at: Date; removed: LastingRecordCounts }[];
  /** Partial restores that deleted up to `count` keys and config entries which their snapshot lacks. */
  deletions: readonly { at: Date; snapshotId: string; count: number }[];
};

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

  /** The counts and explanations that give the usual counts at a time. The last explanation is that of `restoreId`, if there is one. */
  async function readCountHistory(dc: Datacenter, at: Date, counts: LastingRecordCounts | null = null) {
    const { since } = getUsualPeriod(at);
    const { restored, undone, deletions } = await deps.ownWrites(dc, since, at);
    const span = { since, until: at, restoreId: restored?.id ?? "" };
    const recent = await store.listCountsInPeriod(dc, span);
    const older = await store.listLatestCountsUntil(dc, since);
    const formerLargeLosses = (await deps.lossStore.listLargeSince(dc, since)).filter(
      (loss) => !isLossOpen(loss) || !isLargeLoss(loss),
    );
    // A summary that was written after its search doesn't name the loss that it shows.
    const history = [...recent, ...older].filter(
      ({ atMs }) => !formerLargeLosses.some((loss) => wasLargeAtTime(loss, atMs)),
    );
    const losses = await deps.lossStore.listLossesExplainingLowCounts(dc, since);
    const explanations: LowerCountExplanation[] = [
      ...undone.map(({ at, removed }) => ({ untilMs: at.getTime(), removed })),
      ...losses.map(toLossExplanation),
      ...formerLargeLosses
        .filter(({ restoredBy }) => restoredBy === null)
        .map((loss) => ({ untilMs: at.getTime(), left: toScaledDownCounts(loss) })),
    ];
    for (const { at, snapshotId, count } of deletions) {
      const least = (await readRecordCounts(snapshotId)) ?? {};
      explanations.push({ untilMs: at.getTime(), removed: { keys: count, config: count }, least });
    }
    if (restored === null) return { history, explanations, restoreId: null };
    const untilMs = restored.at.getTime();
    // If the archive can't be read any more, uses the first snapshot after it.
    const left =
      (await readRecordCounts(restored.snapshotId)) ??
      history.findLast((entry) => entry.atMs > untilMs)?.counts ??
      counts ??
      {};
    return { history, explanations: [...explanations, { untilMs, left }], restoreId: restored.id };
  }

  async function findLatestWithUsualCounts(
    dc: Datacenter,
    usual: LastingRecordCounts,
    mayLackFew = false,
  ): Promise<string | null> {
    for await (const { id, counts } of store.streamVerifiedSnapshotCounts(dc))
      if (hasUsualCounts(counts, usual, mayLackFew)) return id;
    return null;
  }

  /** The last snapshot before a drain: one with the whole usual number, unless that is a day older than a nearly full one. */
  async function findLastCompleteSnapshot(dc: Datacenter, lostCounts: readonly LostCount[], until: Date) {
    let nearlyFullSnapshot: CountedSnapshot | null = null;
    for await (const snapshot of store.streamVerifiedSnapshotCounts(dc)) {
      if (snapshot.atMs > until.getTime()) continue;
      if (nearlyFullSnapshot !== null && nearlyFullSnapshot.atMs - snapshot.atMs > dayMs) break;
      if (lostCounts.every(({ name, usual }) => (snapshot.counts[name] ?? usual) >= usual)) return snapshot;
      if (lostCounts.every(({ name, usual }) => hasUsualCount(snapshot.counts[name] ?? usual, usual)))
        nearlyFullSnapshot ??= snapshot;
    }
    return nearlyFullSnapshot;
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
      latestByDatacenter.set(toScopeKey(dc), {
        latest: await findLatestWithUsualCounts(dc, usual, true),
        withoutLoss: await findLatestWithUsualCounts(dc, usual),
      });
    }
    return latestByDatacenter;
  }

  return {
    readRecordCounts: (snapshotId: string) => readRecordCounts(snapshotId),
    /** For pages, which get null instead of waiting while an index is created. */
    readReadyRecordCounts: (snapshotId: string) => readRecordCounts(snapshotId, contents.openWithoutCreating),
    readCountHistory,
    findLastCompleteSnapshot,
    findLatestFullSnapshots,
  };
}
