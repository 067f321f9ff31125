import { setImmediate as nextTurn } from "node:timers/promises";
import type { z } from "zod";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { isPartlyInReach, type Reach } from "#core/platform/access/contract.ts";
import type { outlookInput, RetentionOutlookView } from "./contract.ts";
import { explainRetentionDeletion } from "./deletion-reason.ts";
import { forecastDeletions } from "./forecast.ts";
import { describeRetentionHolds, type HoldDeps, loadSnapshotHolds } from "./holds.ts";
import type { RetentionDatacenter, RetentionService } from "./service.ts";

const horizonMs = 24 * 3_600_000;

type OutlookDeps = HoldDeps & {
  retention: Pick<RetentionService, "computeGracePeriodEnd" | "prepareCandidateLoader" | "listDatacenters">;
  snapshots: Pick<SnapshotService, "sumKeptByDatacenter" | "findLatestAttempts">;
  /** When the snapshots of each datacenter will be taken automatically, up to a time. */
  loadRunTimesUntil: (until: Date) => Promise<(dc: Datacenter) => readonly number[]>;
};
export type RetentionOutlook = ReturnType<typeof createOutlook>;

type Row = RetentionOutlookView["rows"][number];

/** Shows what retention keeps of each datacenter, and what it will delete within a day. */
export function createOutlook(deps: OutlookDeps) {
  const { retention, snapshots, clock } = deps;

  /** Loads the inputs that all datacenters share. */
  async function loadSharedInputs(datacenters: readonly RetentionDatacenter[]) {
    const now = clock.nowMs();
    const until = now + horizonMs;
    const lossHolds = deps.loadLossHoldFinder();
    const oldDatabaseFinding = deps.oldDatabase.readOpenFinding();
    const awaitingCopyIds = deps.listAwaitingFirstCopy(null);
    const [loadCandidates, getRunTimes, attempts] = await Promise.all([
      retention.prepareCandidateLoader(datacenters.filter(({ retention }) => retention?.enabled)),
      deps.loadRunTimesUntil(new Date(until)),
      snapshots.findLatestAttempts(datacenters),
      lossHolds,
      oldDatabaseFinding,
      awaitingCopyIds,
    ]);
    const holdDeps = {
      clock: deps.clock,
      loadLossHoldFinder: () => lossHolds,
      oldDatabase: { readOpenFinding: () => oldDatabaseFinding },
      listAwaitingFirstCopy: () => awaitingCopyIds,
    };
    return { now, until, loadCandidates, getRunTimes, attempts, holdDeps };
  }

  /** @param before later deletions aren't shown, because other datacenters have enough earlier ones */
  async function loadUpcomingDeletions(
    dc: RetentionDatacenter,
    {
      now,
      until,
      loadCandidates,
      getRunTimes,
      attempts,
      holdDeps,
    }: Awaited<ReturnType<typeof loadSharedInputs>>,
    { most, before }: { most: number; before: number },
  ): Promise<{ count: number; rows: Row[] }> {
    const { clusterId, clusterName, datacenter, retention: rules } = dc;
    if (!rules?.enabled) return { count: 0, rows: [] };
    const runs = getRunTimes(dc);
    const rows = await loadCandidates(dc);
    const forecastOptions = { now, until, runs, most };
    const earlyForecast = forecastDeletions(rows, rules, { ...forecastOptions, before });
    const ids = new Set(earlyForecast.ids);
    const expiredSnapshots = rows.filter(({ id }) => ids.has(id));
    const attempt = attempts.get(toScopeKey(dc)) ?? null;
    const holds = await loadSnapshotHolds(dc, expiredSnapshots, attempt, holdDeps);
    // A snapshot on hold is shown whatever its time.
    const hasHolds = holds.values().some((snapshotHolds) => snapshotHolds.length > 0);
    const { first } =
      hasHolds && before <= until ? forecastDeletions(rows, rules, forecastOptions) : earlyForecast;
    const byId = new Map(rows.map((row) => [row.id, row]));
    const upcomingDeletions = first
      .map(({ id, at }) => {
        const row = byId.get(id);
        return row === undefined ? null : { row, at };
      })
      .filter((entry) => entry !== null);
    const goodTimes = rows.filter(({ state }) => state === "verified").map(({ takenAt }) => takenAt);
    const beginsAt = retention.computeGracePeriodEnd(rules).getTime();
    return {
      count: ids.size,
      rows: upcomingDeletions.map(({ row, at }) => {
        const holdText = describeRetentionHolds(holds.get(row.id) ?? [], attempt);
        return {
          clusterId,
          clusterName,
          datacenter,
          snapshotId: row.id,
          takenAt: new Date(row.takenAt).toISOString(),
          archiveBytes: row.archiveBytes,
          at: holdText === null ? new Date(Math.max(at, beginsAt)).toISOString() : null,
          why: explainRetentionDeletion(row, rules, [...goodTimes, ...runs.filter((run) => run <= at)]),
          held: holdText,
        };
      }),
    };
  }

  const listReachableDatacenters = async (reach: Reach): Promise<RetentionDatacenter[]> =>
    (await retention.listDatacenters()).filter((dc) => isPartlyInReach(reach, dc));

  async function loadStorageSummaries(
    datacenters: readonly RetentionDatacenter[],
  ): Promise<RetentionOutlookView["places"]> {
    const storedTotals = await snapshots.sumKeptByDatacenter();
    return datacenters.map((dc) => toStorageSummary(dc, storedTotals));
  }

  async function readWithForecast(
    { limit }: z.output<typeof outlookInput>,
    reach: Reach,
  ): Promise<RetentionOutlookView> {
    const visibleDatacenters = await listReachableDatacenters(reach);
    const shared = await loadSharedInputs(visibleDatacenters);
    let count = 0;
    const rows: Row[] = [];
    /** The earliest deletions so far. */
    const times: number[] = [];
    for (const dc of visibleDatacenters) {
      // Each datacenter takes a moment, so other requests get a turn.
      await nextTurn();
      const before = times[limit - 1] ?? Number.POSITIVE_INFINITY;
      const upcomingDeletions = await loadUpcomingDeletions(dc, shared, { most: limit, before });
      count += upcomingDeletions.count;
      rows.push(...upcomingDeletions.rows);
      for (const { at } of upcomingDeletions.rows) if (at !== null) times.push(Date.parse(at));
      times.sort((a, b) => a - b).splice(limit);
    }
    return {
      places: await loadStorageSummaries(visibleDatacenters),
      count,
      rows: pickFirstRows(rows, limit),
    };
  }

  return {
    readWithForecast,
    listStoredTotals: async (reach: Reach) => loadStorageSummaries(await listReachableDatacenters(reach)),
  };
}

/** The next deletions first, then the snapshots on hold. At least one of those is always included. */
function pickFirstRows(rows: readonly Row[], limit: number): Row[] {
  const rowsOnHold = rows.filter(({ at }) => at === null);
  const scheduledRows = rows
    .filter(({ at }) => at !== null)
    .sort((a, b) => Date.parse(a.at ?? "") - Date.parse(b.at ?? ""));
  const first = scheduledRows.slice(0, rowsOnHold.length === 0 ? limit : Math.max(1, limit - 1));
  return [...first, ...rowsOnHold].slice(0, limit);
}

function toStorageSummary(
  { clusterId, clusterName, datacenter, retention }: RetentionDatacenter,
  storedTotals: Awaited<ReturnType<SnapshotService["sumKeptByDatacenter"]>>,
): RetentionOutlookView["places"][number] {
  const totals = storedTotals.find(
    (entry) => entry.clusterId === clusterId && entry.datacenter === datacenter,
  );
  return {
    clusterId,
    clusterName,
    datacenter,
    isOn: retention?.enabled === true,
    kept: totals?.kept ?? 0,
    keptBytes: totals?.keptBytes ?? 0,
    oldestAt: totals?.oldestAt?.toISOString() ?? null,
  };
}
