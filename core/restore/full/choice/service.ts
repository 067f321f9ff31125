import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { LastingRecordCounts } from "#core/engine/archive/changes/index.ts";
import { type StoredLoss, storedCounts, type UsualCounts } from "#core/inspect/changes/index.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { chooseSnapshot, missedForMs, type RestoreCandidate } from "./choose.ts";
import type { SnapshotChoice } from "./contract.ts";
import { describeSnapshotChoice } from "./describe.ts";
import { burstMs } from "./lacks.ts";
import type { ChoiceStore } from "./store.ts";

/**
 * Finds the snapshot for a full restore of a datacenter. null: it has no good one.
 * @param stale takes the place of the latest good snapshot, so that it gets the same check for missing data
 */
export type FindSnapshotToRestore = (
  dc: Datacenter,
  stale?: { id: string; takenAt: string },
) => Promise<SnapshotChoice | null>;

type Deps = {
  store: ChoiceStore;
  snapshots: Pick<SnapshotService, "get" | "findLatestSuggested">;
  /** From the summary or the index of a snapshot. null: it has neither. */
  readRecordCounts: (snapshotId: string) => Promise<LastingRecordCounts | null>;
  listOpenLargeLosses: (dc: Datacenter) => Promise<StoredLoss[]>;
  readCountChanges: (dc: Datacenter, since: Date) => ReturnType<UsualCounts["readCountChanges"]>;
};

/** Usually only the newest snapshot waits for its summary. After Snapkeep's own restore, its later copies do. */
const uncountedMax = 200;

export function createSnapshotToRestoreFinder({
  store,
  snapshots,
  readRecordCounts,
  listOpenLargeLosses,
  readCountChanges,
}: Deps): FindSnapshotToRestore {
  /** Cached per datacenter, because an open page polls every few seconds, and a month can have thousands of snapshots. */
  const cache = new Map<string, { basis: string; choice: SnapshotChoice }>();

  /** A copy that is only in its destination has no index, but its verification has counted its keys. */
  async function readOrEstimateCounts(id: string): Promise<LastingRecordCounts> {
    const counts = await readRecordCounts(id);
    if (counts !== null) return counts;
    const records = (await snapshots.get(id).catch(nullIfExpected))?.records ?? [];
    return records.length === 0 ? {} : { keys: records.find(({ name }) => name === "KVS")?.count ?? 0 };
  }

  async function readEarlierCandidates(
    dc: Datacenter,
    latest: RestoreCandidate,
    since: Date,
  ): Promise<RestoreCandidate[]> {
    const uncounted = new Map(
      (await store.listRestorable(dc, since)).map(({ id, takenAt }) => [id, takenAt]),
    );
    const candidates: RestoreCandidate[] = [];
    for (const { id, takenAt, countsJson, isTaken } of await store.listSummaries(dc, since)) {
      const counts = storedCounts.readOr(countsJson, null);
      if (counts === null) continue;
      const isRestorable = uncounted.delete(id);
      if (isTaken || isRestorable) candidates.push({ id, atMs: takenAt.getTime(), counts, isRestorable });
    }
    for (const [id, takenAt] of [...uncounted].slice(0, uncountedMax))
      candidates.push({
        id,
        atMs: takenAt.getTime(),
        counts: await readOrEstimateCounts(id),
        isRestorable: true,
      });
    return candidates
      .filter(({ id, atMs }) => id !== latest.id && atMs <= latest.atMs)
      .sort((a, b) => b.atMs - a.atMs);
  }

  return async function findToRestore(dc, stale) {
    const row = stale ?? (await snapshots.findLatestSuggested([dc])).get(toScopeKey(dc));
    if (row === undefined) return null;
    const atMs = Date.parse(row.takenAt);
    // An open loss only says how far to look back. The counts decide whether its records are still missing.
    const lostMs = (await listOpenLargeLosses(dc))
      .map(({ snapshotAt }) => snapshotAt?.getTime() ?? 0)
      .filter((snapshotMs) => snapshotMs !== 0);
    const sinceMs = Math.min(atMs - missedForMs, ...lostMs);
    // A burst at the start of the period is only recognized by what came before it.
    const since = new Date(sinceMs - 2 * burstMs);
    const { intended, refills, restores } = await readCountChanges(dc, since);
    const basis = JSON.stringify([
      row.id,
      await store.countRows(dc, since),
      sinceMs,
      intended,
      refills,
      restores,
    ]);
    const cacheKey = `${stale === undefined ? "good" : "stale"} ${toScopeKey(dc)}`;
    const cached = cache.get(cacheKey);
    if (cached?.basis === basis) return cached.choice;

    const latest = { id: row.id, atMs, counts: await readOrEstimateCounts(row.id), isRestorable: true };
    const earlier = await readEarlierCandidates(dc, latest, since);
    // A restore discards the records written after its snapshot on purpose. That doesn't explain earlier deletions.
    const discarded = restores.map(({ snapshotId, fromMs, untilMs, left }) => ({
      fromMs: Math.max(fromMs, [latest, ...earlier].find(({ id }) => id === snapshotId)?.atMs ?? 0),
      untilMs,
      left: left ?? {},
    }));
    const choice = describeSnapshotChoice(
      chooseSnapshot(latest, earlier, {
        explanations: [...intended, ...discarded],
        refills: [...refills, ...discarded.map(({ untilMs, left }) => ({ atMs: untilMs, counts: left }))],
        sinceMs,
      }),
    );
    cache.set(cacheKey, { basis, choice });
    return choice;
  };
}
