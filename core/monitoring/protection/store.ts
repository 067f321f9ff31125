import { z } from "zod";
import type { RunState } from "#core/backup/schedules/names.ts";
import { buildIsUnloadableSql, buildNotReplacedByRestoreSql } from "#core/backup/snapshots/index.ts";
import {
  type ColumnTypes,
  type Database,
  readSetting,
  type Tx,
  writeSetting,
} from "#core/engine/db/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { notNeededMark } from "./contract.ts";
import { safeguardLabels, safeguardNames } from "./names.ts";

const byDatacenter = "Snapshot_clusterId_datacenter_takenAt_id_mode_state_archiveBytes_raftIndex_idx";
const marksKey = "gaps-not-needed";
const marks = z.record(z.string(), z.partialRecord(z.enum(safeguardNames), notNeededMark));
const storedMarks = defineStoredJson("the protections that are marked as not needed", marks);
/** The safeguards that are marked as not needed, by cluster ID. */
type NotNeededMarks = z.infer<typeof marks>;

export type LatestRun = { state: RunState; dueAt: Date };
export type ProtectionStore = ReturnType<typeof createProtectionStore>;

/** Each function is one query, however many datacenters there are. */
export function createProtectionStore({ prisma, dialect }: Database) {
  const readMarks = async (tx: Tx = prisma): Promise<NotNeededMarks> =>
    storedMarks.readOr(await readSetting(tx, marksKey), {});
  return {
    readMarks,
    /** The marks of one cluster, with the names that users read. */
    async listNotNeededSafeguards(clusterId: string) {
      const clusterMarks = (await readMarks())[clusterId];
      return safeguardNames
        .map((name) => {
          const mark = clusterMarks?.[name];
          return mark === undefined ? null : { safeguard: safeguardLabels[name], ...mark };
        })
        .filter((mark) => mark !== null);
    },
    putMarks: (marks: NotNeededMarks, tx: Tx) => writeSetting(tx, marksKey, JSON.stringify(marks)),

    /** The latest runs that have a result, up to a time. A wrong clock may have left later ones. */
    listLatestRuns: async (
      datacenters: readonly { scheduleId: string; datacenter: string }[],
      upTo: Date,
    ): Promise<(LatestRun & Datacenter)[]> => {
      const rows = await prisma.$queryRawUnsafe<(Datacenter & { state: RunState; dueAt: string | Date })[]>(
        `SELECT "r"."clusterId", "r"."datacenter", "r"."state", "r"."dueAt" FROM ${dialect.elements("?", "p")}
        JOIN "ScheduleRun" AS "r" ON "r"."id" = (
          SELECT "id" FROM "ScheduleRun" ${dialect.indexedBy("ScheduleRun_scheduleId_datacenter_dueAt_idx")}
          WHERE "scheduleId" = "p"."value" ->> 'scheduleId' AND "datacenter" = "p"."value" ->> 'datacenter'
            AND "dueAt" <= ? AND "state" NOT IN ('running', 'skipped')
          ORDER BY "dueAt" DESC LIMIT 1)`,
        JSON.stringify(datacenters),
        upTo,
      );
      return rows.map((row) => ({ ...row, dueAt: new Date(row.dueAt) }));
    },

    /**
     * The latest good copy of each datacenter in these destinations. It goes back from the latest snapshot, because
     * grouping all copies takes too long for every page.
     */
    async listLatestCopies(
      datacenters: readonly Datacenter[],
      destinationIds: readonly string[],
      upTo: Date,
    ) {
      type Row = Datacenter & { destinationId: string; takenAt: string | Date };
      const rows = await prisma.$queryRawUnsafe<Row[]>(
        `SELECT "o"."clusterId", "o"."datacenter", "o"."destinationId", "o"."takenAt" FROM ${dialect.elements("?", "p")}
        JOIN "Copy" AS "o" ON "o"."id" = (
          SELECT "c"."id" FROM "Snapshot" AS "s" ${dialect.indexedBy(byDatacenter)}
          CROSS JOIN "Copy" AS "c" ${dialect.indexedBy("Copy_snapshotId_idx")}
          WHERE "s"."clusterId" = "p"."value" ->> 'clusterId' AND "s"."datacenter" = "p"."value" ->> 'datacenter'
            AND "s"."takenAt" <= ? AND "c"."snapshotId" = "s"."id" AND "c"."state" = 'good' AND NOT "c"."isStale"
            AND "c"."leftAt" IS NULL AND ${dialect.unindexed('"c"."destinationId"')} IN (${dialect.texts("?")})
            AND ${buildNotReplacedByRestoreSql('"s"."id"')} AND NOT ${buildIsUnloadableSql('"s"."id"')}
          ORDER BY "s"."takenAt" DESC LIMIT 1)`,
        JSON.stringify(datacenters.map(({ clusterId, datacenter }) => ({ clusterId, datacenter }))),
        upTo,
        JSON.stringify(destinationIds),
      );
      return rows.map((row) => ({ ...row, takenAt: new Date(row.takenAt) }));
    },

    /** The latest attempt of each channel. A message that waits after an attempt has failed so far. */
    async readLastDeliveries(channelIds: readonly string[]) {
      type Row = { channelId: string; state: ColumnTypes["Delivery"]["state"]; at: string | Date };
      const rows = await prisma.$queryRawUnsafe<Row[]>(
        `SELECT "d"."channelId", "d"."state", "d"."at" FROM (${dialect.texts("?")}) AS "c"
        JOIN "Delivery" AS "d" ON "d"."id" = (
          SELECT "id" FROM "Delivery" WHERE "channelId" = "c"."value" AND "attempts" > 0
          ORDER BY "at" DESC, "id" DESC LIMIT 1)`,
        JSON.stringify(channelIds),
      );
      return new Map(
        rows.map(({ channelId, state, at }) => [
          channelId,
          { hasFailed: state !== "sent", at: new Date(at) },
        ]),
      );
    },
  };
}
