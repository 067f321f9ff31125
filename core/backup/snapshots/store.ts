import type { z } from "zod";
import type { Prisma, Snapshot } from "#core/engine/db/generated/client.ts";
import { type Database, inPages, readSetting, type Tx, writeSetting } from "#core/engine/db/index.ts";
import type { SeenClock } from "#core/kernel/clock.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { Datacenter } from "#core/kernel/permission.ts";
import { type Reach, withinReach } from "#core/platform/access/contract.ts";
import type { StartedBy } from "#core/platform/jobs/index.ts";
import { createAsk } from "./ask.ts";
import { keptStates, type listInput, missingCode, type SnapshotState } from "./contract.ts";
import {
  type Cursor,
  idsSql,
  isKeptSql,
  matchingSql,
  countsSql as pageCountsSql,
  storedSql,
} from "./page-sql.ts";
import { createSummaryStore } from "./summary-store.ts";

/** The data of a snapshot that retention needs. Times in ms since 1970. */
export type KeptSnapshot = {
  id: string;
  state: "verified" | "stale" | "corrupt";
  takenAt: number;
  /** When it was added, which is later than `takenAt` for uploads. */
  receivedAt: number;
  /** The same by the time that Snapkeep saw pass. */
  seenAt: number;
  /** Uploaded or found, and not taken here. */
  isFile: boolean;
  /** Taken with an API token, as by a backup script. */
  isScripted: boolean;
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
  string,
];

export type SnapshotRecord = Snapshot;
export type SnapshotStore = ReturnType<typeof createSnapshotStore>;

const idsAtOnce = 5_000;
const kept = { state: { in: [...keptStates] } };
const here = { ...kept, awayAt: null };
const missing = { state: "corrupt", failureCode: missingCode } as const;
const inProgress = { state: { in: ["taking", "uploading"] } } as const;
const newestFirst = [{ takenAt: "desc" as const }, { id: "desc" as const }];

export function createSnapshotStore(db: Database) {
  const { prisma, words } = db;
  const { ask, askJson } = createAsk(prisma);

  async function storedIn(reach: Reach) {
    const [stored] = await ask<{ count: bigint; bytes: number }>(storedSql(reach));
    return { storedCount: Number(stored?.count), storedBytes: Number(stored?.bytes) };
  }

  return {
    ...createSummaryStore(db),
    create: (row: Prisma.SnapshotUncheckedCreateInput, tx: Tx = prisma) => tx.snapshot.create({ data: row }),
    find: (id: string, tx: Tx = prisma) => tx.snapshot.findUnique({ where: { id } }),
    findByRequest: (requestId: string) =>
      prisma.snapshot.findFirst({ where: { requestId }, orderBy: newestFirst }),
    scopeOf: (id: string) =>
      prisma.snapshot.findUnique({ where: { id }, select: { clusterId: true, datacenter: true } }),
    update: (id: string, data: Prisma.SnapshotUncheckedUpdateInput, tx: Tx = prisma) =>
      tx.snapshot.update({ where: { id }, data }),
    /** Changes the row only in one of the states `from`. @returns whether it was changed */
    async updateIf(
      id: string,
      from: SnapshotState[],
      data: Prisma.SnapshotUncheckedUpdateInput,
      tx: Tx = prisma,
    ): Promise<boolean> {
      return (await tx.snapshot.updateMany({ where: { id, state: { in: from } }, data })).count === 1;
    },
    /** Never marks a pinned row, even if it was pinned a moment ago. */
    async markDeleting(id: string): Promise<boolean> {
      const where = { id, pinned: false, NOT: { state: { in: ["taking", "uploading"] } } } as const;
      return (await prisma.snapshot.updateMany({ where, data: { state: "deleting" } })).count === 1;
    },
    remove: (id: string, tx: Tx = prisma) => tx.snapshot.deleteMany({ where: { id } }),
    removeFailed: (id: string, tx: Tx) => tx.snapshot.deleteMany({ where: { id, state: "failed" } }),
    /** Other snapshots with the same archive. */
    async copiesOf({ id, archiveSha256 }: SnapshotRecord, reach: Reach): Promise<string[]> {
      if (archiveSha256 === null) return [];
      const where = { archiveSha256, ...kept, NOT: { id }, AND: [withinReach(reach)] };
      const found = await prisma.snapshot.findMany({
        where,
        orderBy: newestFirst,
        take: 5,
        select: { id: true },
      });
      return found.map((one) => one.id);
    },
    /** A good archive of exactly these bytes. */
    goodBySha256: (archiveSha256: string) =>
      prisma.snapshot.findFirst({
        where: { archiveSha256, state: { in: ["verified", "stale"] } },
        select: { id: true },
      }),

    /** The same without those that only another program stores. */
    ownBySha256: (archiveSha256: string) =>
      prisma.snapshot.findFirst({
        where: { archiveSha256, foundIn: null, state: { in: ["verified", "stale"] } },
        select: { id: true, awayAt: true },
      }),

    setting: (key: string) => readSetting(prisma, key),
    putSetting: (key: string, value: string) => writeSetting(prisma, key, value),

    /**
     * The local archive that was verified longest ago, or never; null: all were verified since `before`. Times in the
     * future are invalid, because the clock was wrong. Missing archives can't be verified, so they don't hold up others.
     */
    longestUnread: (before: Date, now: Date) =>
      prisma.snapshot.findFirst({
        where: {
          ...here,
          NOT: missing,
          OR: [{ checkedAt: null }, { checkedAt: { lt: before } }, { checkedAt: { gt: now } }],
        },
        orderBy: { checkedAt: { sort: "asc", nulls: "first" } },
        select: { id: true, archiveBytes: true },
      }),
    /** Local archives that are missing or damaged. */
    unusable: () => inPages((page) => prisma.snapshot.findMany(page({ state: "corrupt", awayAt: null }))),
    async bytesReadSince(time: Date, now: Date): Promise<number> {
      const where = { ...kept, checkedAt: { gte: time, lte: now } };
      const { _sum } = await prisma.snapshot.aggregate({ where, _sum: { archiveBytes: true } });
      return Number(_sum.archiveBytes ?? 0n);
    },

    unfinished: () =>
      prisma.snapshot.findMany({ where: { state: { in: ["taking", "uploading", "deleting"] } } }),
    /** Snapshots that should have a local archive. */
    keptIds: (rowsAtOnce?: number) =>
      inPages(
        (page) =>
          prisma.snapshot.findMany({ ...page(here), select: { id: true, archiveBytes: true, state: true } }),
        rowsAtOnce,
      ),
    /** For an archive folder that lacks archives: except for these, snapshots with a good copy exist only there. */
    leaveToCopies: (now: Date, present: readonly string[]) =>
      prisma.$executeRawUnsafe(
        `UPDATE "Snapshot" SET "awayAt" = ? WHERE "awayAt" IS NULL AND "state" IN ('verified', 'stale') AND "id" NOT IN (${words.texts("?")})
          AND EXISTS (SELECT 1 FROM "Copy" WHERE "snapshotId" = "Snapshot"."id" AND "state" = 'good')`,
        now,
        JSON.stringify(present),
      ),
    /** Snapshots that exist only as copies. As one text, because there may be a hundred thousand. */
    async remoteOnlyIds(): Promise<ReadonlySet<string>> {
      const text = `SELECT ${words.jsonText(words.jsonList('"id"'))} AS "json" FROM "Snapshot"
        WHERE "awayAt" IS NOT NULL AND ${isKeptSql}`;
      return new Set((await askJson<string[]>({ text, params: [] })).flat());
    },
    /** Which of these IDs have no row. */
    async withoutRow(ids: readonly string[]): Promise<string[]> {
      const text = `SELECT "value" FROM (${words.texts("?")}) AS "given"
        WHERE NOT EXISTS (SELECT 1 FROM "Snapshot" WHERE "Snapshot"."id" = "given"."value")`;
      const found: { value: string }[][] = [];
      for (let at = 0; at < ids.length; at += idsAtOnce)
        found.push(await ask({ text, params: [JSON.stringify(ids.slice(at, at + idsAtOnce))] }));
      return found.flat().map(({ value }) => value);
    },
    runningIn: (clusterId: string, datacenter: string) =>
      prisma.snapshot.count({ where: { clusterId, datacenter, ...inProgress } }),

    lastKept: (clusterId: string, datacenter: string) =>
      prisma.snapshot.findFirst({
        where: { clusterId, datacenter, ...kept },
        orderBy: [{ takenAt: "desc" }, { id: "desc" }],
        select: { archiveBytes: true, durationMs: true },
      }),

    /** The archive before `takenAt` of the same datacenter, for the change in size. */
    previous: (clusterId: string | null, datacenter: string | null, takenAt: Date, tx: Tx = prisma) =>
      tx.snapshot.findFirst({
        where: { clusterId, datacenter, ...kept, takenAt: { lt: takenAt } },
        orderBy: newestFirst,
        select: { archiveBytes: true },
      }),

    /**
     * Snapkeep's own snapshots of a datacenter with an archive. Retention neither deletes nor counts those of other
     * programs. There may be a hundred thousand, so this reads only the needed columns.
     */
    async keptOf({ clusterId, datacenter }: Datacenter): Promise<KeptSnapshot[]> {
      const columns = words.jsonArray(
        '"id"',
        '"state"',
        ...['"takenAt"', '"startedAt"', '"seenAt"'].map(words.jsonTime),
        ...[`"mode" = 'file'`, '"pinned"', `"drillState" = 'passed' OR "restoredAt" IS NOT NULL`].map(
          (flag) => `CAST(${flag} AS INTEGER)`,
        ),
        'CASE WHEN "awayAt" IS NULL THEN "archiveBytes" ELSE 0 END',
        '"source"',
      );
      const text = `SELECT ${words.jsonText(columns)} AS "json" FROM "Snapshot"
        WHERE "clusterId" = ? AND "datacenter" = ? AND ${words.unindexed('"foundIn"')} IS NULL AND ${isKeptSql}`;
      const found = await askJson<KeptColumns>({ text, params: [clusterId, datacenter] });
      return found.map(([id, state, takenAt, startedAt, seenAt, isFile, pinned, proven, bytes, source]) => ({
        id,
        state,
        takenAt: Date.parse(takenAt),
        receivedAt: Date.parse(startedAt),
        seenAt: Date.parse(seenAt ?? startedAt),
        isFile: isFile === 1,
        isScripted: source === "api",
        pinned: pinned === 1,
        isProven: proven === 1,
        archiveBytes: bytes ?? 0,
      }));
    },
    /** The number and size of snapshots subject to retention, by datacenter. */
    async keptDatacenters() {
      const found = await prisma.snapshot.groupBy({
        by: ["clusterId", "datacenter"],
        where: { ...kept, foundIn: null },
        _count: true,
        _sum: { archiveBytes: true },
        _min: { takenAt: true },
      });
      return found.map(({ clusterId, datacenter, _count, _sum, _min }) => ({
        clusterId,
        datacenter,
        kept: _count,
        keptBytes: Number(_sum.archiveBytes ?? 0n),
        oldestAt: _min.takenAt,
      }));
    },
    /** When the latest good one of the uploaded and imported snapshots was taken. */
    async newestFileAt({ clusterId, datacenter }: Datacenter): Promise<Date | null> {
      const where = { clusterId, datacenter, mode: "file", state: "verified" } as const;
      const found = await prisma.snapshot.findFirst({
        where,
        orderBy: newestFirst,
        select: { takenAt: true },
      });
      return found?.takenAt ?? null;
    },
    /** The times of the latest snapshots taken with this API token, newest first. Failed ones don't count. */
    async savedSince(
      { clusterId, datacenter }: Datacenter,
      { name: byName, userId: byUserId }: Pick<StartedBy, "name" | "userId">,
      since: Date,
      most: number,
    ): Promise<Date[]> {
      const found = await prisma.snapshot.findMany({
        where: {
          clusterId,
          datacenter,
          byName,
          byUserId,
          takenAt: { gt: since },
          state: { in: ["taking", ...keptStates] },
        },
        orderBy: newestFirst,
        take: most,
        select: { takenAt: true },
      });
      return found.map(({ takenAt }) => takenAt);
    },
    runningAnywhere: () => prisma.snapshot.count({ where: inProgress }),
    /** @param seen the time during which Snapkeep was running, so that a wrong clock ends no pin */
    async pinsThatEnded(now: Date, seen: Date): Promise<string[]> {
      const isOver = { OR: [{ pinnedUntilSeen: null }, { pinnedUntilSeen: { lte: seen } }] };
      const where = { pinned: true, pinnedUntil: { lte: now }, ...isOver };
      return (await prisma.snapshot.findMany({ where, select: { id: true } })).map(({ id }) => id);
    },

    goodOf: (clusterId: string, datacenter: string, limit: number) =>
      prisma.snapshot.findMany({
        where: { clusterId, datacenter, state: { in: ["verified", "stale"] } },
        orderBy: newestFirst,
        take: limit,
        select: { id: true, takenAt: true, stateSha256: true },
      }),
    newestVerified: (clusterId: string, datacenter: string, now: Date) =>
      prisma.snapshot.findFirst({
        where: { clusterId, datacenter, state: "verified", takenAt: { lte: now } },
        orderBy: newestFirst,
        select: { id: true },
      }),

    async page(input: z.output<typeof listInput>, reach: Reach) {
      const matching = matchingSql(words, input, reach);
      const cursor = input.cursor === undefined ? null : parseCursor(input.cursor);
      const backwards = cursor?.direction === "newer";
      const found = await ask<{ id: string }>(idsSql(words, matching, cursor, input.limit + 1));
      const ids = found.slice(0, input.limit).map(({ id }) => id);
      const rows = await prisma.snapshot.findMany({ where: { id: { in: ids } }, orderBy: newestFirst });
      const first = rows[0];
      const isAll = cursor === null && found.length <= input.limit;
      const [counts] =
        isAll || first === undefined
          ? [{ total: found.length, offset: 0 }]
          : await ask<{ total: bigint; offset: bigint }>(
              pageCountsSql(words, matching, cursor === null ? null : first),
            );
      const { total, offset } = { total: Number(counts?.total), offset: Number(counts?.offset) };
      const stored = await storedIn(reach);
      const last = rows.at(-1);
      const moreOlder = backwards ? true : found.length > input.limit;
      return {
        rows,
        total,
        offset,
        ...stored,
        nextCursor: last !== undefined && moreOlder ? toCursor(last, "older") : null,
        previousCursor: first !== undefined && offset > 0 ? toCursor(first, "newer") : null,
      };
    },

    storedIn,
  };
}

/** The end of a pin, by the clock and by the time that Snapkeep will have seen pass. */
export function pinnedUntil(until: Date | null, clock: SeenClock) {
  const leftMs = until === null ? null : until.getTime() - clock.nowMs();
  return {
    pinnedUntil: until,
    pinnedUntilSeen: leftMs === null ? null : new Date(clock.seenMs() + leftMs),
  };
}

function toCursor(row: { takenAt: Date; id: string }, direction: Cursor["direction"]): string {
  return Buffer.from(`${direction} ${row.takenAt.toISOString()} ${row.id}`).toString("base64url");
}

function parseCursor(text: string): Cursor {
  const [direction, time = "", id = ""] = Buffer.from(text, "base64url").toString("utf8").split(" ");
  const takenAt = new Date(time);
  if ((direction !== "older" && direction !== "newer") || Number.isNaN(takenAt.getTime()) || id === "") {
    throw new AppError({
      code: "invalid_input",
      field: "cursor",
      userMessage: "Invalid page. Go back to the first page.",
    });
  }
  return { direction, takenAt, id };
}

/** All datacenters with a row. */
export const snapshotDatacenters = (db: Database): Promise<Datacenter[]> =>
  createSnapshotStore(db).datacenters(null);
