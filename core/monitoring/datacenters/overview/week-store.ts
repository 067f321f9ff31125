import { buildIsUnloadableSql } from "#core/backup/snapshots/index.ts";
import type { Database } from "#core/engine/db/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { parseTransientJson } from "#core/kernel/stored-json.ts";
import type { Week, WeekBlock, WeekTrouble } from "../contract.ts";

export type WeekStore = ReturnType<typeof createWeekStore>;
type Trouble = [at: string, name: WeekTrouble, times: number];

const inDatacenter = `"row"."clusterId" = "dc"."clusterId" AND "row"."datacenter" = "dc"."datacenter"`;
const lacksSnapshot = `NOT EXISTS (SELECT 1 FROM "Snapshot" AS "own" WHERE "own"."id" = "row"."snapshotId")`;
const isUnloadable = buildIsUnloadableSql('"row"."id"');
const toNumber = (value: bigint | null): number | null => (value === null ? null : Number(value));

/** Reads how a datacenter's snapshots went. A deleted one is still known from its summary of changes, or from its run. */
export function createWeekStore({ prisma, dialect }: Database) {
  async function queryList<Row>(values: string[], source: string, params: unknown[]): Promise<Row[]> {
    const [answer] = await prisma.$queryRawUnsafe<{ json: string }[]>(
      `SELECT ${dialect.jsonText(dialect.jsonList(dialect.jsonArray(...values)))} AS "json" FROM ${source}`,
      ...params,
    );
    return parseTransientJson<Row[]>(answer?.json ?? "[]");
  }

  const blockEnd = dialect.toTime('"block"."value" ->> 2');
  // A run that was made up after a downtime took no snapshot when it was due.
  const endedInBlock = `COALESCE("finishedAt", "dueAt") < ${blockEnd}`;
  const buildBlockExistsSql = (table: string, time: string, condition: string): string =>
    `EXISTS (SELECT 1 FROM "${table}" AS "row" WHERE ${inDatacenter} AND ${condition}
      AND "${time}" >= ${dialect.toTime('"block"."value" ->> 1')} AND "${time}" < ${blockEnd})`;

  return {
    async findLatestTakenSnapshot({ clusterId, datacenter }: Datacenter, now: Date): Promise<Week["latest"]> {
      const snapshot = await prisma.snapshot.findFirst({
        where: {
          clusterId,
          datacenter,
          mode: { not: "file" },
          state: { in: ["verified", "stale"] },
          takenAt: { lte: now },
        },
        orderBy: [{ takenAt: "desc" }, { id: "desc" }],
      });
      if (snapshot === null) return null;
      const { id, state, knownLeader, leader, leaderName } = snapshot;
      return {
        id,
        state,
        knownLeader,
        leader,
        leaderName,
        takenAt: snapshot.takenAt.toISOString(),
        lastContactMs: toNumber(snapshot.lastContactMs),
        behindIndex: toNumber(snapshot.behindIndex),
      };
    },
    /** By the start of each block. The query stops at a block's first snapshot, so a dense schedule costs no more. */
    async readGoodStateByBlock(dc: Datacenter, blocks: readonly Pick<WeekBlock, "from" | "until">[]) {
      // Without its time zone, a time sorts before the same stored time.
      const bounds = blocks.map(({ from, until }) => [from, from.slice(0, -1), until.slice(0, -1)]);
      const good = `CASE
        WHEN ${buildBlockExistsSql("Snapshot", "takenAt", `"state" = 'verified' AND "mode" <> 'file' AND NOT ${isUnloadable}`)} THEN 'stored'
        WHEN ${buildBlockExistsSql("SnapshotChange", "takenAt", `"isTaken" AND NOT ${isUnloadable}`)} THEN 'deleted'
        WHEN ${buildBlockExistsSql("ScheduleRun", "dueAt", `${dialect.unindexed('"state"')} = 'verified' AND ${endedInBlock} AND ${lacksSnapshot}`)} THEN 'deleted'
        ELSE 'none' END`;
      const rows = await queryList<[from: string, good: WeekBlock["good"]]>(
        ['"block"."value" ->> 0', good],
        `(SELECT ? AS "clusterId", ? AS "datacenter") AS "dc", ${dialect.elements("?", "block")}`,
        [dc.clusterId, dc.datacenter, JSON.stringify(bounds)],
      );
      return new Map(rows);
    },
    /**
     * A scheduled run only counts if it has no snapshot row, so that nothing counts twice. As in the alerts, a snapshot
     * that Consul can't load has failed.
     */
    listTroublesSince: ({ clusterId, datacenter }: Datacenter, from: Date) =>
      queryList<Trouble>(
        [
          dialect.jsonTime('"at"'),
          `CASE WHEN ("state" = 'corrupt') THEN 'damaged' WHEN ("state" = 'skipped') THEN 'missed'
            WHEN ("state" = 'verified') THEN 'failed' ELSE "state" END`,
          '"times"',
        ],
        `(SELECT "takenAt" AS "at", "state", 1 AS "times" FROM "Snapshot" AS "row"
            WHERE "clusterId" = ? AND "datacenter" = ? AND "takenAt" >= ?
              AND "mode" <> 'file' AND ("state" IN ('stale', 'failed', 'corrupt') OR ("state" = 'verified' AND ${isUnloadable}))
          UNION ALL SELECT "dueAt", "state", "times" FROM "ScheduleRun" AS "row"
            WHERE "clusterId" = ? AND "datacenter" = ? AND "dueAt" >= ?
              AND "state" IN ('stale', 'failed', 'missed', 'skipped') AND ${lacksSnapshot}) AS "trouble"`,
        [clusterId, datacenter, from, clusterId, datacenter, from],
      ),
  };
}
