import type { Database, Tx } from "#core/engine/db/index.ts";
import type { Datacenter } from "#core/kernel/permission.ts";
import type { LiveCheck } from "../contract.ts";
import type { Summary } from "../routine.ts";
import { parseKinds } from "../stored-kinds.ts";
import type { Found } from "./pieces.ts";

export type LossStore = ReturnType<typeof createLossStore>;
/** `validUntil`: the next check is overdue from then on. */
export type StoredCheck = LiveCheck & { validUntil: string };
export type Report = Datacenter & { check: StoredCheck | null; found: Found | null };
export type Taken = { id: string; takenAt: Date };

/** Imported and stale snapshots can have records that the datacenter lost long ago, or never had. */
const taken = { state: "verified", NOT: { mode: "file" } } as const;
const newestFirst = [{ takenAt: "desc" as const }, { id: "desc" as const }];
const idAndTime = { id: true, takenAt: true } as const;

const toReport = (row: Datacenter & { checkJson: string; foundJson: string }): Report => ({
  clusterId: row.clusterId,
  datacenter: row.datacenter,
  check: JSON.parse(row.checkJson) as Report["check"],
  found: JSON.parse(row.foundJson) as Report["found"],
});

export function createLossStore({ prisma, transaction }: Database) {
  const at = ({ clusterId, datacenter }: Datacenter) => ({ clusterId, datacenter });

  return {
    transaction,
    async report(dc: Datacenter, tx: Tx = prisma): Promise<Report> {
      const row = await tx.lossReport.findUnique({ where: { clusterId_datacenter: at(dc) } });
      return row === null ? { ...at(dc), check: null, found: null } : toReport(row);
    },
    reports: async (): Promise<Report[]> => (await prisma.lossReport.findMany()).map(toReport),
    async put({ check, found, ...dc }: Report, tx: Tx): Promise<void> {
      const update = { checkJson: JSON.stringify(check), foundJson: JSON.stringify(found) };
      const create = { ...at(dc), ...update };
      await tx.lossReport.upsert({ where: { clusterId_datacenter: at(dc) }, create, update });
    },

    /** The latest snapshot that Snapkeep took up to a time. */
    takenUntil: (dc: Datacenter, until: Date, except = ""): Promise<Taken | null> =>
      prisma.snapshot.findFirst({
        where: { ...at(dc), ...taken, takenAt: { lte: until }, id: { not: except } },
        orderBy: newestFirst,
        select: idAndTime,
      }),
    takenCount: (dc: Datacenter) => prisma.snapshot.count({ where: { ...at(dc), ...taken } }),
    /** A snapshot of any origin, if its archive is good. */
    good: (id: string): Promise<Taken | null> =>
      prisma.snapshot.findFirst({ where: { id, state: { in: ["verified", "stale"] } }, select: idAndTime }),
    /** The snapshots that have no summary yet, newest first. */
    uncompared: (dc: Datacenter, since: Date, until: Date, limit: number): Promise<Taken[]> =>
      prisma.snapshot.findMany({
        where: { ...at(dc), ...taken, recordChangesJson: null, takenAt: { gte: since, lte: until } },
        orderBy: newestFirst,
        take: limit,
        select: idAndTime,
      }),

    /** The summaries of Snapkeep's own snapshots, newest first. */
    async summaries(dc: Datacenter, since: Date, until?: Date) {
      const takenAt = until === undefined ? { gte: since } : { gte: since, lte: until };
      const rows = await prisma.snapshotChange.findMany({
        where: { ...at(dc), isTaken: true, takenAt, beforeAt: { not: null } },
        orderBy: newestFirst,
        select: {
          ...{ ...idAndTime, beforeId: true, beforeAt: true, removalId: true },
          ...{ kindsJson: true, mostlyInJson: true, removedFromJson: true },
        },
      });
      return rows.map((row) => ({
        id: row.id,
        takenAt: row.takenAt.toISOString(),
        beforeId: row.beforeId,
        beforeAt: row.beforeAt,
        removalId: row.removalId,
        kinds: parseKinds(row.kindsJson),
        mostlyIn: JSON.parse(row.mostlyInJson) as Summary["mostlyIn"],
        removedFrom: JSON.parse(row.removedFromJson) as Summary["removedFrom"],
      }));
    },
  };
}
