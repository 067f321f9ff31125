import { isDeepStrictEqual } from "node:util";
import { z } from "zod";
import type { Alarm, Channel, Delivery, Prisma } from "#core/engine/db/generated/client.ts";
import { type Database, readSetting, type Tx, writeSetting } from "#core/engine/db/index.ts";
import { type TimeCursor, toCursorFilter } from "#core/kernel/operations/time-pages.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { sortByName } from "#core/kernel/text/compare-names.ts";
import { type Silence, type SilenceScope, storedSilences } from "./silences/silence.ts";

export type AlertRecord = Alarm;
export type ChannelRecord = Channel;
export type DeliveryRecord = Delivery;
export type AlertStore = ReturnType<typeof createAlertStore>;

type About = { targetId?: string; clusterId?: string | null; datacenter?: string | null };

const endedShown = 30;
const silencesKey = "alerts.silences";
const failuresKey = "alerts.channel-failures";
const storedFailures = defineStoredJson("the failed attempts of channels", z.record(z.string(), z.number()));
/** One failed attempt is ordinary life. */
const failingAttemptsMin = 2;

/** The evidence report counts an alert with its worst severity. */
const withCriticalTitle = <Row extends Partial<Pick<AlertRecord, "severity" | "title">>>(row: Row): Row =>
  row.severity === "critical" && row.title !== undefined ? { ...row, criticalTitle: row.title } : row;

export function createAlertStore({ prisma, transaction }: Database) {
  const readSilences = async (tx: Tx) => storedSilences.readOr(await readSetting(tx, silencesKey), []);

  const readFailures = async (tx: Tx) => storedFailures.readOr(await readSetting(tx, failuresKey), {});

  /** Counts the failed attempts in a row, by the ID of the channel. Anything else starts again at 0. */
  async function countFailures(hasFailedById: ReadonlyMap<string, boolean>, tx: Tx): Promise<void> {
    const before = await readFailures(tx);
    const counts = { ...before };
    for (const [id, hasFailed] of hasFailedById)
      if (hasFailed) counts[id] = Math.min((counts[id] ?? 0) + 1, failingAttemptsMin);
      else delete counts[id];
    if (!isDeepStrictEqual(counts, before)) await writeSetting(tx, failuresKey, JSON.stringify(counts));
  }

  /** A silence ends with its cluster, unless an alert about that cluster is still open. */
  async function listSilences(tx: Tx = prisma): Promise<Silence[]> {
    const stored = await readSilences(tx);
    if (stored.length === 0) return stored;
    const clusters = await tx.cluster.findMany({ select: { id: true } });
    const alerts = await tx.alarm.groupBy({ by: ["clusterId"], where: { endedAt: null } });
    const clusterIds = new Set([null, ...clusters.map(({ id }) => id)]);
    const alerting = new Set(alerts.map(({ clusterId }) => clusterId));
    const isApplicable = ({ clusterId, alert }: SilenceScope): boolean =>
      clusterIds.has(clusterId) || (alert !== undefined && alerting.has(clusterId));
    return stored
      .map((silence) => ({ ...silence, scopes: silence.scopes.filter(isApplicable) }))
      .filter(({ scopes }) => scopes.length > 0);
  }

  return {
    transaction,
    listOpenAlerts: (tx: Tx = prisma) =>
      tx.alarm.findMany({ where: { endedAt: null }, orderBy: { since: "desc" } }),
    /** Old notices aren't useful: elections, restarted servers. */
    listEndedAlerts: () =>
      prisma.alarm.findMany({
        where: { endedAt: { not: null }, severity: { not: "notice" } },
        orderBy: { endedAt: "desc" },
        take: endedShown,
      }),
    createAlert: (row: Prisma.AlarmUncheckedCreateInput, tx: Tx) =>
      tx.alarm.create({ data: withCriticalTitle(row) }),
    updateAlert: (id: string, data: Partial<AlertRecord>, tx: Tx) =>
      tx.alarm.update({ where: { id }, data: withCriticalTitle(data) }),
    /** The latest alert of each condition. If several have the same time, open ones come first. */
    async listLatestAlertPerCondition() {
      const latest = await prisma.alarm.groupBy({ by: ["condition"], _max: { since: true } });
      return prisma.alarm.findMany({
        where: { OR: latest.map(({ condition, _max }) => ({ condition, since: _max.since ?? new Date(0) })) },
        orderBy: { endedAt: { sort: "asc", nulls: "first" } },
      });
    },
    removeAlertsBefore: (time: Date) => prisma.alarm.deleteMany({ where: { endedAt: { lt: time } } }),

    /** Who last did one of these actions since a time, by the audit log. */
    async findLastActor(actions: string[], since: Date, about: About = {}): Promise<string | null> {
      const where = { ...about, action: { in: actions }, outcome: "ok", at: { gte: since } } as const;
      return (await prisma.auditEntry.findFirst({ where, orderBy: { at: "desc" } }))?.actorName ?? null;
    },
    /** Whether copies of snapshots from before a time have yet to be written or read. */
    async hasPendingCopies(where: Prisma.CopyWhereInput, before: Date): Promise<boolean> {
      const pending = {
        state: { in: ["waiting", "copying"] },
        leftAt: null,
        takenAt: { lte: before },
      } as const;
      return (
        (await prisma.copy.findFirst({ where: { ...where, ...pending }, select: { id: true } })) !== null
      );
    },

    listSilences,
    putSilences: (silences: readonly Silence[], tx: Tx) =>
      writeSetting(tx, silencesKey, JSON.stringify(silences)),
    /** Writes the silences only if they differ from the stored ones. */
    async putSilencesIfChanged(silences: readonly Silence[], tx: Tx): Promise<void> {
      const text = JSON.stringify(silences);
      if (text !== JSON.stringify(await readSilences(tx))) await writeSetting(tx, silencesKey, text);
    },

    listChannels: (tx: Tx = prisma) => tx.channel.findMany({ orderBy: { name: "asc" } }).then(sortByName),
    listChannelsByIds: (ids: string[]) => prisma.channel.findMany({ where: { id: { in: ids } } }),
    findChannel: (id: string, tx: Tx = prisma) => tx.channel.findUnique({ where: { id } }),
    async putChannel(row: ChannelRecord, tx: Tx) {
      await countFailures(new Map([[row.id, false]]), tx);
      return tx.channel.upsert({ where: { id: row.id }, create: row, update: row });
    },
    async removeChannel(id: string, tx: Tx) {
      await countFailures(new Map([[id, false]]), tx);
      return tx.channel.delete({ where: { id } });
    },
    countFailures,
    async listFailingChannels(): Promise<Pick<ChannelRecord, "id" | "name">[]> {
      const failures = await readFailures(prisma);
      const ids = Object.keys(failures).filter((id) => failures[id] === failingAttemptsMin);
      if (ids.length === 0) return [];
      const where = { id: { in: ids }, enabled: true };
      return sortByName(await prisma.channel.findMany({ where, select: { id: true, name: true } }));
    },

    createDeliveries: (rows: Prisma.DeliveryCreateManyInput[], tx: Tx = prisma) =>
      tx.delivery.createMany({ data: rows }),
    updateDelivery: (id: string, data: Partial<DeliveryRecord>, tx: Tx = prisma) =>
      tx.delivery.updateMany({ where: { id }, data }),
    removeDelivery: (id: string, tx: Tx) => tx.delivery.delete({ where: { id } }),
    /** The messages of these channels or all, oldest first. */
    listWaitingDeliveries: (channelIds?: string[], tx: Tx = prisma) =>
      tx.delivery.findMany({
        where: { state: "waiting", ...(channelIds && { channelId: { in: channelIds } }) },
        orderBy: { at: "asc" },
      }),
    listDeliveriesSince: (channelId: string, since: Date, tx: Tx) =>
      tx.delivery.findMany({ where: { channelId, at: { gte: since } } }),
    findDelivery: (id: string) => prisma.delivery.findUnique({ where: { id } }),
    /** The messages sent at these times. */
    listDeliveriesByTimes: (times: readonly Date[]) =>
      prisma.delivery.findMany({
        where: { at: { in: [...times] } },
        select: { channelId: true, channelName: true, at: true, state: true },
      }),
    /** A channel's messages that were written at these times. */
    listChannelMessagesByTimes: (channelId: string, times: readonly string[], tx: Tx = prisma) =>
      tx.delivery.findMany({ where: { channelId, at: { in: times.map((time) => new Date(time)) } } }),
    async findLastSentTime(channelId: string, tx: Tx = prisma): Promise<Date | null> {
      const where = { channelId, state: "sent" } as const;
      return (await tx.delivery.aggregate({ where, _max: { finishedAt: true } }))._max.finishedAt;
    },
    /** Ends the pauses between the attempts of a channel's messages. */
    retryNow: (channelId: string, tx: Tx = prisma) =>
      tx.delivery.updateMany({ where: { channelId, state: "waiting" }, data: { nextTryAt: null } }),
    findLastDelivery: (channelId: string) =>
      prisma.delivery.findFirst({ where: { channelId }, orderBy: [{ at: "desc" }, { id: "desc" }] }),
    listDeliveries: (before: TimeCursor | null, limit: number) =>
      prisma.delivery.findMany({
        where: toCursorFilter("at", before),
        orderBy: [{ at: "desc" }, { id: "desc" }],
        take: limit + 1,
      }),
    removeDeliveriesBefore: (time: Date) =>
      prisma.delivery.deleteMany({ where: { at: { lt: time }, NOT: { state: "waiting" } } }),
  };
}
