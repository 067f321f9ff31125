import type { Database } from "#core/engine/db/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { SafeguardSpan } from "./protection-store.ts";

/** The queries that turn the proofs of earlier versions into records of safeguards. */
export function createEarlierProofsStore(db: Database) {
  const { prisma } = db;
  return {
    listCopiedDatacenters: (): Promise<Datacenter[]> =>
      prisma.$queryRaw`SELECT DISTINCT "clusterId", "datacenter" FROM "OffHostRecord"`,
    listFirstCopies: (dc: Datacenter) =>
      prisma.offHostRecord.findMany({ where: dc, orderBy: { takenAt: "asc" } }),
    listPassedDrills: () =>
      prisma.drill.findMany({
        where: { state: "passed" },
        select: { clusterId: true, datacenter: true, startedAt: true, finishedAt: true },
      }),
    findDrillSchedule: (dc: Datacenter) => prisma.drillSchedule.findFirst({ where: dc }),
    findRpoMinutes: async (id: string): Promise<number | null> =>
      (await prisma.cluster.findUnique({ where: { id }, select: { objectiveMinutes: true } }))
        ?.objectiveMinutes ?? null,

    /** Does nothing for a datacenter that has records, which an interrupted migration has already converted. */
    replaceFirstCopies: (dc: Datacenter, spans: readonly SafeguardSpan[]) =>
      db.transaction(async (tx) => {
        if ((await tx.safeguardRecord.count({ where: dc })) > 0) return;
        const data = spans.map(({ fromMs, untilMs, ...span }) => ({
          ...dc,
          ...span,
          fromAt: new Date(fromMs),
          untilAt: new Date(untilMs),
        }));
        await tx.safeguardRecord.createMany({ data });
        await tx.offHostRecord.deleteMany({ where: dc });
      }),
  };
}
