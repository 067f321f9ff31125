import type { Database } from "#core/db/index.ts";
import { dayMs } from "#core/kernel/durations.ts";

export type Span = { from: Date; until: Date };
export type Place = { clusterId?: string | undefined; datacenter?: string | undefined };
type GoodTime = { clusterId: string | null; datacenter: string | null; takenAt: Date };
export type EvidenceStore = ReturnType<typeof createEvidenceStore>;

const aroundMs = 8 * dayMs;

/** Stale snapshots and uploads aren't good snapshots. */
const goodSnapshot = { state: "verified", NOT: { mode: "file" } } as const;
const goodRun = { state: "verified" } as const;

/** Actions that change the rules and permissions for backups. */
const rulesActions = [
  "cluster.add",
  "cluster.edit",
  "cluster.remove",
  "cluster.remove_datacenter",
  "cluster.not_needed",
  "cluster.needed",
  "schedule.set",
  "schedule.remove",
  "drill.schedule",
  "drill.unschedule",
  "retention.set",
  "retention.remove",
  "destination.set",
  "destination.remove",
  "destination.encrypt",
  "destination.choose_database",
  "destination.confirm",
  "destination.accept",
  "retention.release",
  "removal.confirm",
  "loss.intended",
  "setup.first_admin",
  "person.add",
  "person.grants",
  "person.break_glass",
  "person.disable",
  "person.enable",
  "person.remove",
  "sign_in_policy.set",
  "channel.set",
  "channel.remove",
  "audit.archive",
  "token.create",
  "token.revoke",
  "records.restore",
  "key.rotate",
];

/** Actions that record a user's roles before and after. */
const rolesActions = [
  "setup.first_admin",
  "person.add",
  "person.grants",
  "person.disable",
  "person.enable",
  "person.remove",
];

/** Reads the data of a period. Writes nothing. */
export function createEvidenceStore({ prisma }: Database) {
  const within = ({ from, until }: Span) => ({ gte: from, lt: until });
  return {
    runs: (span: Span, place: Place) =>
      prisma.scheduleRun.findMany({ where: { ...place, dueAt: within(span) }, orderBy: { dueAt: "asc" } }),
    /**
     * The good snapshots of the period, oldest first. A deleted one is known from its comparison with the previous one,
     * or from its scheduled run.
     */
    async goodTimes(span: Span, place: Place): Promise<GoodTime[]> {
      const select = { id: true, clusterId: true, datacenter: true, takenAt: true };
      const taken = { ...place, takenAt: within(span) };
      const runs = await prisma.scheduleRun.findMany({
        where: { ...place, ...goodRun, dueAt: within(span), finishedAt: within(span) },
        select: { id: true, snapshotId: true, clusterId: true, datacenter: true, finishedAt: true },
      });
      const all = [
        ...runs.map(({ id, snapshotId, finishedAt, ...run }) => ({
          ...run,
          id: snapshotId ?? id,
          takenAt: finishedAt ?? span.from,
        })),
        ...(await prisma.snapshotChange.findMany({ where: { ...taken, isTaken: true }, select })),
        ...(await prisma.snapshot.findMany({ where: { ...taken, ...goodSnapshot }, select })),
      ];
      const byId = new Map<string, GoodTime>(all.map((one) => [one.id, one]));
      return [...byId.values()].sort((a, b) => a.takenAt.getTime() - b.takenAt.getTime());
    },
    /** The last good snapshot of each datacenter before the period, from each of the same sources. Newest first. */
    async lastGoodBefore({ from }: Span, place: Place): Promise<GoodTime[]> {
      const taken = { ...place, takenAt: { lt: from } };
      const runs = await prisma.scheduleRun.groupBy({
        by: ["clusterId", "datacenter"],
        where: { ...place, ...goodRun, finishedAt: { lt: from } },
        _max: { finishedAt: true },
      });
      const compared = await prisma.snapshotChange.groupBy({
        by: ["clusterId", "datacenter"],
        where: { ...taken, isTaken: true },
        _max: { takenAt: true },
      });
      const stored = await prisma.snapshot.groupBy({
        by: ["clusterId", "datacenter"],
        where: { ...taken, ...goodSnapshot },
        _max: { takenAt: true },
      });
      return [
        ...runs.map(({ _max, ...one }) => ({ ...one, takenAt: _max.finishedAt ?? from })),
        ...[...compared, ...stored].map(({ _max, ...one }) => ({ ...one, takenAt: _max.takenAt ?? from })),
      ].sort((a, b) => b.takenAt.getTime() - a.takenAt.getTime());
    },
    /** When clusters and datacenters were removed from Snapkeep, newest first. */
    removals: () =>
      prisma.auditEntry.findMany({
        where: { action: { in: ["cluster.remove", "cluster.remove_datacenter"] }, outcome: "ok" },
        select: { at: true, clusterId: true, datacenter: true, target: true },
        orderBy: { entry: "desc" },
      }),
    stored: (span: Span, place: Place) =>
      prisma.snapshot.findMany({
        where: { ...place, state: { in: ["verified", "stale", "corrupt"] }, takenAt: within(span) },
        select: {
          clusterId: true,
          clusterName: true,
          datacenter: true,
          state: true,
          checkedAt: true,
        },
      }),
    copies: (span: Span, place: Place) =>
      prisma.copy.findMany({
        where: { ...place, takenAt: within(span), state: { in: ["good", "damaged", "gone", "unreadable"] } },
        select: { clusterId: true, datacenter: true, destinationId: true, state: true, checkedAt: true },
      }),
    schedules: () => prisma.schedule.findMany(),
    retentions: () => prisma.retention.findMany(),
    destinations: () => prisma.destination.findMany({ select: { id: true, name: true } }),
    drills: (span: Span, place: Place) =>
      prisma.drill.findMany({ where: { ...place, startedAt: within(span) }, orderBy: { startedAt: "asc" } }),
    restores: (span: Span, place: Place) =>
      prisma.restore.findMany({
        where: { ...place, startedAt: within(span) },
        orderBy: { startedAt: "asc" },
      }),
    /** With the entries around the period, because a request can wait for days, and an outcome follows its intent. */
    async partialRestores({ from, until }: Span, place: Place) {
      const entries = await prisma.auditEntry.findMany({
        where: {
          ...place,
          action: { in: ["recovery.apply", "recovery.undo", "recovery.apply.request", "approval.agree"] },
          at: within({
            from: new Date(from.getTime() - aroundMs),
            until: new Date(until.getTime() + aroundMs),
          }),
        },
        orderBy: { entry: "asc" },
      });
      const plans = await prisma.recovery.findMany({
        where: { ...place, appliedAt: { lt: until } },
        select: { id: true, selectionJson: true },
      });
      return { entries, plans };
    },
    changes: (span: Span) =>
      prisma.auditEntry.findMany({
        where: { at: within(span), action: { in: rulesActions }, outcome: "ok" },
        select: { entry: true, at: true, actorName: true, action: true, target: true },
        orderBy: { entry: "asc" },
      }),
    deletions: (span: Span, place: Place) =>
      prisma.auditEntry.findMany({
        where: { ...place, at: within(span), action: "snapshot.delete", outcome: "ok" },
        select: { clusterId: true, datacenter: true, actorName: true, targetId: true },
        orderBy: { entry: "desc" },
      }),
    /** All changes of users' roles, oldest first. */
    roleChanges: () =>
      prisma.auditEntry.findMany({
        where: { action: { in: rolesActions }, outcome: "ok", changesJson: { not: null } },
        select: { at: true, targetId: true, changesJson: true },
        orderBy: { entry: "asc" },
      }),
    /** Since when entries and runs are here. */
    async beginnings() {
      const entry = await prisma.auditEntry.findFirst({ orderBy: { entry: "asc" } });
      const run = await prisma.scheduleRun.findFirst({ orderBy: { dueAt: "asc" } });
      return { entry: entry === null || entry.entry === 1 ? null : entry.at, run: run?.dueAt ?? null };
    },
  };
}
