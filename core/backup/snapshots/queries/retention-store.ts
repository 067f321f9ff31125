import type { Database } from "#core/engine/db/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { isUploadSql } from "../found-copy.ts";
import type { Completeness, SnapshotSource } from "../names.ts";
import { isKeptSql } from "./page-sql.ts";
import {
  buildCompletenessSql,
  isRequestedForFoldersSql,
  isTakenAfterRestoreSql,
  newestSnapshotsFirst,
  withArchiveFilter,
} from "./row-filters.ts";
import { createSqlQueries } from "./sql-queries.ts";

/** The data of a snapshot that retention needs. Times in ms since 1970. */
export type KeptSnapshot = {
  id: string;
  state: "verified" | "stale" | "corrupt";
  takenAt: number;
  /** When it was added, which is later than `takenAt` for uploads. */
  receivedAt: number;
  /** When it was added, by Snapkeep's running time, which changes of the clock don't affect. */
  seenAt: number;
  /** Uploaded or found, and not taken here. */
  isFile: boolean;
  /** A file that isn't one of Snapkeep's own copies. */
  isUpload: boolean;
  /** Taken with an API token, as by a backup script. */
  isScripted: boolean;
  isByFolderToken: boolean;
  isAfterRestore: boolean;
  completeness: Completeness;
  /** When it was last restored, in full or in part. */
  restoredAt: number | null;
  pinned: boolean;
  isProven: boolean;
  archiveBytes: number;
};
type KeptColumns = [
  string,
  KeptSnapshot["state"],
  string,
  string,
  string | null,
  0 | 1,
  0 | 1,
  0 | 1 | null,
  number | null,
  SnapshotSource,
  0 | 1,
  0 | 1,
  0 | 1,
  Completeness,
  string | null,
  string | null,
];

const lastPartialRestoreSql =
  '(SELECT MAX("appliedAt") FROM "Recovery" WHERE "snapshotId" = "Snapshot"."id")';

function parseLatestTime(times: readonly (string | null)[]): number | null {
  const knownTimes = times.filter((time) => time !== null).map(Date.parse);
  return knownTimes.length === 0 ? null : Math.max(...knownTimes);
}

/** What retention reads about snapshots and their pins. */
export function createKeptSnapshotStore(db: Database) {
  const { prisma, dialect } = db;
  const { queryJson } = createSqlQueries(prisma);

  return {
    /**
     * Snapkeep's own snapshots of a datacenter with an archive. Retention neither deletes nor counts those of other
     * programs. There may be a hundred thousand, so this reads only the needed columns.
     */
    async listKeptSnapshots({ clusterId, datacenter }: Datacenter): Promise<KeptSnapshot[]> {
      const columns = dialect.jsonArray(
        '"id"',
        '"state"',
        ...['"takenAt"', '"startedAt"', '"seenAt"'].map(dialect.jsonTime),
        ...[`"mode" = 'file'`, '"pinned"', `"drillState" = 'passed' OR "restoredAt" IS NOT NULL`].map(
          (flag) => `CAST(${flag} AS INTEGER)`,
        ),
        'CASE WHEN "awayAt" IS NULL THEN "archiveBytes" ELSE 0 END',
        '"source"',
        `CAST(${isUploadSql("Snapshot")} AS INTEGER)`,
        `CAST(${isTakenAfterRestoreSql("Snapshot")} AS INTEGER)`,
        `CAST((${isRequestedForFoldersSql('"Snapshot"."id"')}) AS INTEGER)`,
        buildCompletenessSql("Snapshot"),
        ...['"restoredAt"', lastPartialRestoreSql].map(dialect.jsonTime),
      );
      const text = `SELECT ${dialect.jsonText(dialect.jsonList(columns))} AS "json" FROM "Snapshot"
        WHERE "clusterId" = ? AND "datacenter" = ? AND ${dialect.unindexed('"foundIn"')} IS NULL AND ${isKeptSql}`;
      const [rows = []] = await queryJson<KeptColumns[]>({ text, params: [clusterId, datacenter] });
      return rows.map(
        ([
          id,
          state,
          takenAt,
          startedAt,
          seenAt,
          isFile,
          pinned,
          proven,
          bytes,
          source,
          isUpload,
          isAfterRestore,
          isByFolderToken,
          completeness,
          ...restoreTimes
        ]) => ({
          id,
          state,
          takenAt: Date.parse(takenAt),
          receivedAt: Date.parse(startedAt),
          seenAt: Date.parse(seenAt ?? startedAt),
          isFile: isFile === 1,
          isUpload: isUpload === 1,
          isScripted: source === "api",
          isByFolderToken: isByFolderToken === 1,
          isAfterRestore: isAfterRestore === 1,
          completeness,
          restoredAt: parseLatestTime(restoreTimes),
          pinned: pinned === 1,
          isProven: proven === 1,
          archiveBytes: bytes ?? 0,
        }),
      );
    },
    /** The number and size of snapshots subject to retention, by datacenter. */
    async sumKeptByDatacenter() {
      const groups = await prisma.snapshot.groupBy({
        by: ["clusterId", "datacenter"],
        where: { ...withArchiveFilter, foundIn: null },
        _count: true,
        _sum: { archiveBytes: true },
        _min: { takenAt: true },
      });
      return groups.map(({ clusterId, datacenter, _count, _sum, _min }) => ({
        clusterId,
        datacenter,
        kept: _count,
        keptBytes: Number(_sum.archiveBytes ?? 0n),
        oldestAt: _min.takenAt,
      }));
    },
    /** When the latest good one of the uploaded and imported snapshots was taken. */
    async findLatestUploadTime({ clusterId, datacenter }: Datacenter): Promise<Date | null> {
      const where = { clusterId, datacenter, mode: "file", state: "verified" } as const;
      const snapshot = await prisma.snapshot.findFirst({
        where,
        orderBy: newestSnapshotsFirst,
        select: { takenAt: true },
      });
      return snapshot?.takenAt ?? null;
    },
    /** @param seen the time during which Snapkeep was running, so that a wrong clock ends no pin */
    async listExpiredPins(now: Date, seen: Date): Promise<string[]> {
      const isOver = { OR: [{ pinnedUntilSeen: null }, { pinnedUntilSeen: { lte: seen } }] };
      const where = { pinned: true, pinnedUntil: { lte: now }, ...isOver };
      return (await prisma.snapshot.findMany({ where, select: { id: true } })).map(({ id }) => id);
    },
  };
}
