import { setImmediate as nextTurn } from "node:timers/promises";
import type { z } from "zod";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/scope.ts";
import { isPartlyInReach, type Reach } from "#core/platform/access/contract.ts";
import type { Outlook, outlookInput } from "./contract.ts";
import { explainRetentionDeletion } from "./deletion-reason.ts";
import { forecastDeletions } from "./forecast.ts";
import { describeRetentionHolds, type HoldDeps, loadSnapshotHolds } from "./holds.ts";
import type { Held, RetentionService } from "./service.ts";

const horizonMs = 24 * 3_600_000;

export type OutlookDeps = HoldDeps & {
  retention: Pick<RetentionService, "computeGracePeriodEnd" | "prepareCandidateLoader" | "datacenters">;
  snapshots: Pick<SnapshotService, "keptDatacenters" | "lastAttempts">;
  /** When the snapshots of each datacenter will be taken automatically, up to a time. */
  runsUntil: (until: Date) => Promise<(dc: Datacenter) => readonly number[]>;
};
export type RetentionOutlook = ReturnType<typeof createOutlook>;

type Row = Outlook["rows"][number];

/** Shows what retention keeps of each datacenter, and what it will delete within a day. */
export function createOutlook(deps: OutlookDeps) {
  const { retention, snapshots, clock } = deps;

  /** What is the same for all datacenters. */
  async function prepare(datacenters: readonly Held[]) {
    const now = clock.nowMs();
    const until = now + horizonMs;
    const lossHolds = deps.lossHolds();
    const old = deps.oldDatabase.read();
    const waiting = deps.waitingForFirstCopy(null);
    const [candidatesOf, runsOf, attempts] = await Promise.all([
      retention.prepareCandidateLoader(datacenters.filter(({ retention }) => retention?.enabled)),
      deps.runsUntil(new Date(until)),
      snapshots.lastAttempts(datacenters),
      lossHolds,
      old,
      waiting,
    ]);
    const holdDeps = {
      clock: deps.clock,
      lossHolds: () => lossHolds,
      oldDatabase: { read: () => old },
      waitingForFirstCopy: () => waiting,
    };
    return { now, until, candidatesOf, runsOf, attempts, holdDeps };
  }

  /** @param before later deletions aren't shown, because other datacenters have enough earlier ones */
  async function loadUpcomingDeletions(
    dc: Held,
    { now, until, candidatesOf, runsOf, attempts, holdDeps }: Awaited<ReturnType<typeof prepare>>,
    { most, before }: { most: number; before: number },
  ): Promise<{ count: number; rows: Row[] }> {
    const { clusterId, clusterName, datacenter, retention: rules } = dc;
    if (!rules?.enabled) return { count: 0, rows: [] };
    const runs = runsOf(dc);
    const rows = await candidatesOf(dc);
    const coming = { now, until, runs, most };
    const early = forecastDeletions(rows, rules, { ...coming, before });
    const ids = new Set(early.ids);
    const unwanted = rows.filter(({ id }) => ids.has(id));
    const attempt = attempts.get(toScopeKey(dc)) ?? null;
    const holds = await loadSnapshotHolds(dc, unwanted, attempt, holdDeps);
    // A snapshot on hold is shown whatever its time.
    const hasHolds = [...holds.values()].some((snapshotHolds) => snapshotHolds.length > 0);
    const { first } = hasHolds && before <= until ? forecastDeletions(rows, rules, coming) : early;
    const byId = new Map(rows.map((row) => [row.id, row]));
    const going = first.flatMap(({ id, at }) => {
      const row = byId.get(id);
      return row === undefined ? [] : [{ row, at }];
    });
    const good = rows.filter(({ state }) => state === "verified").map(({ takenAt }) => takenAt);
    const beginsAt = retention.computeGracePeriodEnd(rules).getTime();
    return {
      count: ids.size,
      rows: going.map(({ row, at }) => {
        const words = describeRetentionHolds(holds.get(row.id) ?? [], attempt);
        return {
          clusterId,
          clusterName,
          datacenter,
          snapshotId: row.id,
          takenAt: new Date(row.takenAt).toISOString(),
          archiveBytes: row.archiveBytes,
          at: words === null ? new Date(Math.max(at, beginsAt)).toISOString() : null,
          why: explainRetentionDeletion(row, rules, [...good, ...runs.filter((run) => run <= at)]),
          held: words,
        };
      }),
    };
  }

  const listReachableDatacenters = async (reach: Reach): Promise<Held[]> =>
    (await retention.datacenters()).filter((dc) => isPartlyInReach(reach, dc));

  async function loadStorageSummaries(datacenters: readonly Held[]): Promise<Outlook["places"]> {
    const storedTotals = await snapshots.keptDatacenters();
    return datacenters.map((dc) => toDatacenter(dc, storedTotals));
  }

  async function withForecast({ limit }: z.output<typeof outlookInput>, reach: Reach): Promise<Outlook> {
    const seen = await listReachableDatacenters(reach);
    const shared = await prepare(seen);
    let count = 0;
    const rows: Row[] = [];
    /** The earliest deletions so far. */
    const times: number[] = [];
    for (const dc of seen) {
      // Each datacenter takes a moment, so other requests get a turn.
      await nextTurn();
      const before = times[limit - 1] ?? Number.POSITIVE_INFINITY;
      const going = await loadUpcomingDeletions(dc, shared, { most: limit, before });
      count += going.count;
      rows.push(...going.rows);
      for (const { at } of going.rows) if (at !== null) times.push(Date.parse(at));
      times.sort((a, b) => a - b).splice(limit);
    }
    return {
      places: await loadStorageSummaries(seen),
      count,
      rows: pickFirstRows(rows, limit),
    };
  }

  return {
    withForecast,
    stored: async (reach: Reach) => loadStorageSummaries(await listReachableDatacenters(reach)),
  };
}

/** The next deletions first, then the snapshots on hold. At least one of those is always included. */
function pickFirstRows(rows: readonly Row[], limit: number): Row[] {
  const rowsOnHold = rows.filter(({ at }) => at === null);
  const timed = rows
    .filter(({ at }) => at !== null)
    .sort((a, b) => Date.parse(a.at ?? "") - Date.parse(b.at ?? ""));
  const first = timed.slice(0, rowsOnHold.length === 0 ? limit : Math.max(1, limit - 1));
  return [...first, ...rowsOnHold].slice(0, limit);
}

function toDatacenter(
  { clusterId, clusterName, datacenter, retention }: Held,
  storedTotals: Awaited<ReturnType<SnapshotService["keptDatacenters"]>>,
): Outlook["places"][number] {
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
