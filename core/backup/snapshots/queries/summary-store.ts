import type { Database } from "#core/engine/db/index.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { isPartlyInReach, type Reach, toReachFilter } from "#core/platform/access/contract.ts";
import { createLatestStore } from "./latest-store.ts";
import { newestSnapshotsFirst } from "./row-filters.ts";
import { createSqlQueries } from "./sql-queries.ts";
import {
  buildLatestSizesSql,
  buildNamedDatacentersSql,
  buildSizesSql,
  buildStateCountsSql,
  datacentersSql,
  type HistorySpan,
  latestSizesSql,
  type SizePoint,
  type StateCounts,
  splitSpanToJson,
  takenDatacentersSql,
} from "./summary-sql.ts";

/** Enough to contain a snapshot that has just ended, because only a few are taken at once. */
const latestAttempts = 10;

/** What the overview says of each datacenter's snapshots. */
export function createSummaryStore(db: Database) {
  const { prisma, dialect } = db;
  const latest = createLatestStore(db);
  const { queryRows, queryJson } = createSqlQueries(prisma);

  async function findLatestGoodRow(dc: Datacenter, now: Date) {
    const good = (await latest.findLatestVerified([dc], now)).get(toScopeKey(dc));
    return good === undefined ? null : prisma.snapshot.findUnique({ where: { id: good.id } });
  }

  return {
    ...latest,
    /** The visible datacenters with at least one attempt to take a snapshot. */
    async listDatacenters(reach: Reach): Promise<Datacenter[]> {
      const datacenters = await queryRows<Datacenter>({ text: datacentersSql, params: [] });
      return datacenters.filter((dc) => isPartlyInReach(reach, dc));
    },
    /** The visible datacenters with their names, and whether each has a snapshot or a failure in a period. */
    async listNamedDatacenters(reach: Reach, period: HistorySpan) {
      type NamedDatacenterRow = Datacenter & { clusterName: string | null; drawnId: string | null };
      return (await queryRows<NamedDatacenterRow>(buildNamedDatacentersSql(period)))
        .map(({ clusterName, drawnId, ...dc }) =>
          clusterName !== null && isPartlyInReach(reach, dc)
            ? { ...dc, clusterName, isDrawn: drawnId !== null }
            : null,
        )
        .filter((dc) => dc !== null);
    },
    /** The snapshots that are being taken, and the latest attempts up to `now`. */
    async listRecentAttempts(reach: Reach, now: Date) {
      const where = { NOT: { mode: "file" as const }, AND: [toReachFilter(reach)] };
      const running = await prisma.snapshot.findMany({ where: { ...where, state: "taking" } });
      const latest = await prisma.snapshot.findMany({
        where: { ...where, takenAt: { lte: now } },
        orderBy: newestSnapshotsFirst,
        take: latestAttempts,
      });
      // The later answer wins, if a snapshot has ended in between.
      return [...new Map([...running, ...latest].map((row) => [row.id, row])).values()];
    },
    /** The size of each datacenter's latest archive. */
    async listLatestSizes(): Promise<number[]> {
      const rows = await queryRows<{ bytes: number | bigint | null }>({ text: latestSizesSql, params: [] });
      return rows.map(({ bytes }) => Number(bytes ?? 0));
    },
    listBackedUpDatacenters: () => queryRows<Datacenter>({ text: takenDatacentersSql, params: [] }),
    /**
     * The latest good snapshot and the latest attempt. Uploads don't count. `ahead`: a snapshot dated after `now` by a
     * wrong clock, which would hide all others.
     */
    async findLatestSnapshots(dc: Datacenter, now: Date) {
      const findLatestAttempt = (where: { takenAt?: { lte: Date } }) =>
        prisma.snapshot.findFirst({
          where: { ...dc, NOT: { mode: "file" }, ...where },
          orderBy: newestSnapshotsFirst,
        });
      const last = await findLatestAttempt({});
      const ahead = last !== null && last.takenAt > now ? last : null;
      const lastAttempt = ahead === null ? last : await findLatestAttempt({ takenAt: { lte: now } });
      const isGood = lastAttempt === null || lastAttempt.state === "verified";
      const lastGood = isGood ? lastAttempt : await findLatestGoodRow(dc, now);
      return { ahead, lastAttempt, lastGood };
    },
    /** The number of good, stale and failed snapshots in each part of a period. */
    async countStatesPerInterval(dc: Datacenter, period: HistorySpan, parts: number): Promise<StateCounts[]> {
      const [counts = []] = await queryJson<StateCounts[]>(
        buildStateCountsSql(dialect, dc, splitSpanToJson(period, parts)),
      );
      return counts;
    },
    /** The sizes in a period, oldest first. If there are more than `limit`, the latest one in each part of it. */
    async listSizes(dc: Datacenter, period: HistorySpan, limit: number) {
      const [allSizes = []] = await queryJson<(SizePoint | null)[]>(
        buildSizesSql(dialect, dc, period, limit + 1),
      );
      const [sizes = []] =
        allSizes.length <= limit
          ? [allSizes]
          : await queryJson<(SizePoint | null)[]>(
              buildLatestSizesSql(dialect, dc, splitSpanToJson(period, limit)),
            );
      return sizes
        .filter((size) => size !== null)
        .map(([takenAt, archiveBytes, raftIndex]) => ({
          takenAt: new Date(takenAt).toISOString(),
          archiveBytes,
          raftIndex,
        }));
    },
  };
}
