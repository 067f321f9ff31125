import type { Database } from "#core/engine/db/index.ts";
import type { ErrorCode } from "#core/kernel/errors.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { SnapshotRow, SnapshotSource, SnapshotState } from "../contract.ts";
import { isFoundCopySql } from "../found-copy.ts";
import { toLoadProblem } from "../storing/load-problem.ts";
import { buildIsUnloadableSql, buildNotReplacedByRestoreSql } from "./row-filters.ts";
import { createSqlQueries } from "./sql-queries.ts";
import type { HistorySpan } from "./summary-sql.ts";

type LatestSnapshot = {
  id: string;
  state: SnapshotState;
  source: SnapshotSource;
  byName: string;
  takenAt: string;
  /** Snapkeep's running time when it was taken, which a wrong clock doesn't change. */
  seenAt: string | null;
  verifiedAt: string | null;
  archiveBytes: number | null;
  failureCode: ErrorCode | null;
  failureText: string | null;
  loadProblem: SnapshotRow["loadProblem"];
  /** See `buildIsUnloadableSql`. */
  isUnloadable: boolean;
  missingAuthMethods: number | null;
};

type Proof = { at: string; ms: number | null };

/** Starts from the drills and restores, because there are far fewer of them than snapshots. */
const provenSql = `
  SELECT "clusterId", "datacenter", CASE WHEN "drillState" = 'passed' THEN "drilledAt" END AS "drilledAt", "drillMs", "restoredAt"
  FROM "Snapshot" WHERE "id" IN (SELECT "snapshotId" FROM "Drill" UNION SELECT "snapshotId" FROM "Restore")`;
const byDatacenter = "Snapshot_clusterId_datacenter_takenAt_id_mode_state_archiveBytes_raftIndex_idx";
const columns = [
  "clusterId",
  "datacenter",
  "id",
  "state",
  "source",
  "byName",
  "archiveBytes",
  "failureCode",
  "failureText",
  "loadProblemJson",
  "missingAuthMethods",
];
const inDatacenter = `"clusterId" = "dc"."value" ->> 0 AND "datacenter" = "dc"."value" ->> 1`;
const isTaken = `"mode" <> 'file'`;
const isVerified = `"state" = 'verified' AND "takenAt" <= ?`;
const isUnloadable = buildIsUnloadableSql('"Snapshot"."id"');
const isUnreplaced = `${isVerified} AND ${buildNotReplacedByRestoreSql('"id"')}`;
const isGood = `${isUnreplaced} AND NOT ${isUnloadable}`;
const newestFirst = 'ORDER BY "takenAt" DESC, "id" DESC';
const toDatacenterPairsJson = (datacenters: readonly Datacenter[]): string =>
  JSON.stringify(datacenters.map(({ clusterId, datacenter }) => [clusterId, datacenter]));
const toIso = (stored: string): string => new Date(stored).toISOString();

/** The latest snapshots of many datacenters in one query, by `toScopeKey`. Uploads don't count. */
export function createLatestStore({ prisma, dialect }: Database) {
  const { queryJson } = createSqlQueries(prisma);
  const index = dialect.indexedBy(byDatacenter);
  const row = dialect.jsonObject({
    ...Object.fromEntries(columns.map((name) => [name, `"${name}"`])),
    isUnloadable: dialect.jsonFlag(isUnloadable),
    takenAt: dialect.jsonTime('"takenAt"'),
    seenAt: dialect.jsonTime('"seenAt"'),
    verifiedAt: dialect.jsonTime('"verifiedAt"'),
  });

  /** Builds a query that needs one index lookup for each datacenter. */
  const createLatestQuery =
    (condition: string, indexed = "", origin = isTaken) =>
    async (datacenters: readonly Datacenter[], time: Date): Promise<Map<string, LatestSnapshot>> => {
      const rows = await queryJson<
        Datacenter & Omit<LatestSnapshot, "loadProblem"> & { loadProblemJson: string | null }
      >({
        text: `SELECT ${dialect.jsonText(row)} AS "json" FROM "Snapshot" WHERE "id" IN (
          SELECT (SELECT "id" FROM "Snapshot" ${indexed} WHERE ${inDatacenter} AND ${origin} AND ${condition} ${newestFirst} LIMIT 1)
          FROM ${dialect.elements("?", "dc")})`,
        params: [time, toDatacenterPairsJson(datacenters)],
      });
      return new Map(
        rows.map(({ clusterId, datacenter, takenAt, seenAt, verifiedAt, loadProblemJson, ...rest }) => [
          toScopeKey({ clusterId, datacenter }),
          {
            ...rest,
            loadProblem: toLoadProblem(loadProblemJson),
            takenAt: toIso(takenAt),
            seenAt: seenAt && toIso(seenAt),
            verifiedAt: verifiedAt && toIso(verifiedAt),
          },
        ]),
      );
    };

  return {
    /** The latest good snapshots up to a time. */
    findLatestGood: createLatestQuery(isGood),
    /** Where the choice for a restore starts: the latest good snapshots, or later copies that were found in a destination. */
    findLatestSuggested: createLatestQuery(isGood, "", `(${isTaken} OR ${isFoundCopySql})`),
    /** The latest good ones with all safety snapshots. For alerts and metrics, they also show that snapshots succeed. */
    findLatestGoodOrSafety: createLatestQuery(`${isVerified} AND NOT ${isUnloadable}`),
    /** The latest good ones with those that Consul can't load, which show the datacenter's state just as well. */
    findLatestUnreplaced: createLatestQuery(isUnreplaced),
    findLatestVerified: createLatestQuery(isVerified),
    /** The latest finished attempts up to a time. Cancelled ones have no result. */
    findLatestAttempts: createLatestQuery(
      `"state" NOT IN ('taking', 'deleting', 'cancelled') AND "takenAt" <= ?`,
      index,
    ),
    /** The latest snapshots that a wrong clock has dated after a time. */
    findLatestDatedAhead: createLatestQuery('"takenAt" > ?', index),
    /** When a drill or a restore last proved a snapshot of each datacenter, and how long the drill took. */
    async findLatestDrillsOrRestores(): Promise<Map<string, Proof>> {
      type Time = Date | string | null;
      type Row = Datacenter & { drilledAt: Time; drillMs: number | bigint | null; restoredAt: Time };
      const proven = new Map<string, Proof>();
      for (const row of await prisma.$queryRawUnsafe<Row[]>(provenSql)) {
        const keepProofIfLater = (time: Time, ms: Row["drillMs"]): void => {
          const at = time === null ? "" : new Date(time).toISOString();
          if (at > (proven.get(toScopeKey(row))?.at ?? ""))
            proven.set(toScopeKey(row), { at, ms: ms === null ? null : Number(ms) });
        };
        keepProofIfLater(row.drilledAt, row.drillMs);
        keepProofIfLater(row.restoredAt, null);
      }
      return proven;
    },
    /** The sizes of the latest archives in a period, newest first. */
    async listLatestSizesByDatacenter(
      datacenters: readonly Datacenter[],
      period: HistorySpan,
      limit: number,
    ): Promise<Map<string, number[]>> {
      const sizes = `(SELECT ${dialect.jsonList('"archiveBytes"')} FROM (SELECT "archiveBytes" FROM "Snapshot" ${index}
        WHERE ${inDatacenter} AND ${isTaken} AND "takenAt" >= ? AND "takenAt" < ? AND "archiveBytes" IS NOT NULL ${newestFirst} LIMIT ${limit}) AS "sized")`;
      const entry = dialect.jsonArray(dialect.json('"dc"."value"'), dialect.json(sizes));
      const rows = await queryJson<[[string, string], number[]]>({
        text: `SELECT ${dialect.jsonText(entry)} AS "json" FROM ${dialect.elements("?", "dc")}`,
        params: [...period, toDatacenterPairsJson(datacenters)],
      });
      return new Map(
        rows.map(([[clusterId, datacenter], archiveSizes]) => [
          toScopeKey({ clusterId, datacenter }),
          archiveSizes,
        ]),
      );
    },
  };
}
