import type { RecordCounts } from "#core/engine/archive/changes/index.ts";
import type { Database, SqlWords, Tx } from "#core/engine/db/index.ts";
import type { Datacenter } from "#core/kernel/permission.ts";
import { behind, type TimeCursor } from "#core/kernel/time-pages.ts";
import { type Reach, withinReach } from "#core/platform/access/contract.ts";
import type { Counted } from "./rule.ts";
import type { RemovalRecord } from "./store.ts";

export type RemovalStore = ReturnType<typeof createRemovalStore>;
export type RemovalFilter = { [name in keyof Datacenter]?: string | undefined } & { reach: Reach };
/** A snapshot with its counts. */
export type CountedSnapshot = Counted & { id: string };

const newestFirst = [{ startedAt: "desc" as const }, { id: "desc" as const }];
/** Removals that are neither confirmed nor over. */
const standing = { state: { in: ["suspected", "open"] } } as const;
const keptPage = 500;

const isCounted = `change."isTaken" AND change."countsJson" IS NOT NULL`;
const isKept = `EXISTS (SELECT 1 FROM "Snapshot" WHERE "Snapshot"."id" = change."id" AND "Snapshot"."state" = 'verified')`;
const newestChangeFirst = `ORDER BY change."takenAt" DESC, change."id" DESC`;

const countedSql = (words: SqlWords, condition: string) => `
  SELECT ${words.jsonText(words.jsonList(words.jsonArray('"id"', words.jsonTime('"takenAt"'), words.json('"countsJson"'))))} AS "json" FROM (
    SELECT change."id", change."takenAt", change."countsJson" FROM "SnapshotChange" change
    WHERE change."clusterId" = ? AND change."datacenter" = ? AND ${isCounted} AND ${condition} ${newestChangeFirst}`;

/** For each datacenter of a JSON list, its latest kept snapshot and the counts of the latest one in a period. */
function latestWithSampleSql({ elements, json, jsonArray, jsonList, jsonText }: SqlWords): string {
  const latest = (value: string, condition: string) =>
    json(`(SELECT ${value} FROM "SnapshotChange" change WHERE change."clusterId" = "dc"."value" ->> 'clusterId'
      AND change."datacenter" = "dc"."value" ->> 'datacenter' AND ${isCounted} AND ${condition} ${newestChangeFirst} LIMIT 1)`);
  const kept = latest(jsonArray('change."id"', json('"countsJson"')), isKept);
  const sample = latest('"countsJson"', `"takenAt" >= ? AND "takenAt" <= ? AND "removalId" IS NULL`);
  return `SELECT ${jsonText(jsonList(jsonArray(json('"dc"."value"'), kept, sample)))} AS "json" FROM ${elements("?", "dc")}`;
}

export function createRemovalStore({ prisma, words }: Database) {
  const within = ({ clusterId, datacenter, reach }: RemovalFilter) => ({
    AND: [
      clusterId === undefined ? {} : { clusterId },
      datacenter === undefined ? {} : { datacenter },
      withinReach(reach),
    ],
  });
  /** As one text, because there can be a snapshot for every minute of a month. */
  async function counted(text: string, params: readonly unknown[]): Promise<CountedSnapshot[]> {
    const [found] = await prisma.$queryRawUnsafe<{ json: string }[]>(`${text}) AS "counted"`, ...params);
    const all = JSON.parse(found?.json ?? "[]") as [string, string, RecordCounts][];
    return all.map(([id, takenAt, counts]) => ({ id, atMs: Date.parse(takenAt), counts }));
  }

  return {
    find: (id: string, tx: Tx = prisma) => tx.removal.findUnique({ where: { id } }),
    put: (row: RemovalRecord, tx: Tx) =>
      tx.removal.upsert({ where: { id: row.id }, create: row, update: row }),
    page: (filter: RemovalFilter, after: TimeCursor | null, limit: number) =>
      prisma.removal.findMany({
        where: { AND: [within(filter), behind("startedAt", after)] },
        orderBy: newestFirst,
        take: limit + 1,
      }),
    /** Removals that are neither confirmed nor over, newest first. */
    standing: (filter: RemovalFilter = { reach: null }, tx: Tx = prisma) =>
      tx.removal.findMany({ where: { ...within(filter), ...standing }, orderBy: newestFirst }),
    /** Call it when a suspected removal was confirmed by another snapshot. */
    raise: async (id: string): Promise<void> =>
      void (await prisma.removal.updateMany({ where: { id, state: "suspected" }, data: { state: "open" } })),
    confirmedSince: ({ clusterId, datacenter }: Datacenter, since: Date) =>
      prisma.removal.findMany({
        where: { clusterId, datacenter, state: "confirmed", confirmedAt: { gte: since } },
      }),

    /** Removals that are neither confirmed nor over, or were confirmed after a time that Snapkeep saw. */
    standingOrConfirmed: (seenAfter: Date) =>
      prisma.removal.findMany({
        where: {
          OR: [
            standing,
            { state: "confirmed", confirmedSeen: { gt: seenAfter } },
            { state: "confirmed", confirmedSeen: null, startedAt: { gt: seenAfter } },
          ],
        },
        select: { clusterId: true, datacenter: true, fullSnapshotId: true },
      }),

    /**
     * Snapkeep's snapshots between two times, newest first, without those that show a removal.
     * @param restoreId the latest restore. Snapshots that it explains are included.
     */
    history: (dc: Datacenter, { since, until, restoreId }: { since: Date; until: Date; restoreId: string }) =>
      counted(
        countedSql(
          words,
          `change."takenAt" >= ? AND change."takenAt" < ? AND (change."removalId" IS NULL OR change."removalId" = ?)`,
        ),
        [dc.clusterId, dc.datacenter, since, until, restoreId],
      ),
    /** The latest of these snapshots up to a time. */
    latestUntil: (dc: Datacenter, until: Date) =>
      counted(`${countedSql(words, `change."takenAt" <= ? AND change."removalId" IS NULL`)} LIMIT 1`, [
        dc.clusterId,
        dc.datacenter,
        until,
      ]),
    /** The snapshots with a good archive, newest first. */
    async *kept({ clusterId, datacenter }: Datacenter): AsyncGenerator<CountedSnapshot> {
      // The first one is usually wanted, and a full page would search the summaries of a whole year.
      for (let offset = 0, size = 1; ; offset += size, size = keptPage) {
        const params = [clusterId, datacenter, size, offset];
        const found = await counted(`${countedSql(words, isKept)} LIMIT ? OFFSET ?`, params);
        yield* found;
        if (found.length < size) return;
      }
    },
    /** The first of these in each datacenter, with the counts of a snapshot from a period, if it has both. */
    async latestWithSample(
      datacenters: readonly Datacenter[],
      { since, until }: { since: Date; until: Date },
    ) {
      const list = JSON.stringify(
        datacenters.map(({ clusterId, datacenter }) => ({ clusterId, datacenter })),
      );
      const [found] = await prisma.$queryRawUnsafe<{ json: string }[]>(
        latestWithSampleSql(words),
        since,
        until,
        list,
      );
      const all = JSON.parse(found?.json ?? "[]") as [
        Datacenter,
        [string, RecordCounts] | null,
        RecordCounts | null,
      ][];
      return all.flatMap(([dc, kept, sample]) =>
        kept === null || sample === null ? [] : [{ dc, id: kept[0], counts: kept[1], sample }],
      );
    },
    async countsOf(id: string): Promise<RecordCounts | null> {
      const found = await prisma.snapshotChange.findUnique({ where: { id }, select: { countsJson: true } });
      return found?.countsJson == null ? null : (JSON.parse(found.countsJson) as RecordCounts);
    },
    /** The time of a snapshot if its archive still exists and is good. */
    keptAt: (id: string) =>
      prisma.snapshot.findFirst({ where: { id, state: "verified" }, select: { id: true, takenAt: true } }),
    /** Includes the snapshots that showed a removal from now on. */
    countAgain: ({ id: removalId, clusterId, datacenter }: RemovalRecord, tx: Tx) =>
      tx.snapshotChange.updateMany({
        where: { clusterId, datacenter, removalId },
        data: { removalId: null },
      }),
  };
}
