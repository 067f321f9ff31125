import { randomBytes } from "node:crypto";
import { type Database, writeSetting } from "#core/engine/db/index.ts";
import type { AuditColumns } from "#core/platform/audit/chain/canonical.ts";
import { toStoredTime } from "#core/platform/audit/reading/rows.ts";
import { fillLog } from "#testing/data/audit-log.ts";
import type { SeededDatacenter, Slot } from "./seed-rows.ts";

type History = { slots: readonly Slot[]; deleted: readonly Slot[]; datacenters: readonly SeededDatacenter[] };
const openFromKey = "audit.openFrom";
const bySnapkeep = {
  actorKind: "system",
  actorId: null,
  role: "system",
  signedInWith: null,
  address: "local",
  userAgent: null,
  door: "system",
};

/** Every snapshot gets the entries that name a real one that was taken and deleted: all but the first of four. */
export async function addAuditEntries(db: Database, chainKey: string, history: History): Promise<void> {
  const { prisma } = db;
  const { targetId } = await prisma.auditEntry.findFirstOrThrow({ where: { action: "snapshot.delete" } });
  const real = await prisma.auditEntry.findMany({ where: { targetId }, orderBy: { entry: "asc" } });
  const head = await prisma.auditHead.findFirstOrThrow();
  const deletedAt = new Map(history.deleted.map((slot) => [slot.deletedAtMs, slot]));
  let { entry } = head;

  function* generateSlotEntries(
    action: string,
    actorName: string,
    slot: Slot,
    atMs: number,
  ): Generator<AuditColumns> {
    const at = toStoredTime(new Date(atMs));
    const actionRows = real
      .filter((row) => row.action === action)
      .map((row) => ({ ...row, ...bySnapkeep, actorName, at }));
    for (const { suffix, clusterId } of history.datacenters) {
      const id = `${slot.id}${suffix}`;
      const random = randomBytes(12).toString("hex");
      const requestId = `req-${random.slice(0, 12)}`;
      const correlationId = `x-${random.slice(12)}`;
      for (const row of actionRows) {
        entry += 1;
        const target = row.target.replace(targetId ?? "", id);
        yield { ...row, entry, target, targetId: id, clusterId, requestId, correlationId };
      }
    }
  }
  function* generateEntries(): Generator<AuditColumns> {
    for (const slot of history.slots) {
      yield* generateSlotEntries("snapshot.take", "schedule", slot, slot.atMs);
      const going = deletedAt.get(slot.atMs);
      if (going !== undefined) yield* generateSlotEntries("snapshot.delete", "retention", going, slot.atMs);
    }
  }
  await withoutIndexes(db, () => fillLog(db, generateEntries(), chainKey, head));
  // Snapkeep moves this mark every hour.
  await writeSetting(prisma, openFromKey, String(entry + 1));
}

/** Building an index at the end is several times faster. */
async function withoutIndexes({ prisma, dialect }: Database, work: () => Promise<void>): Promise<void> {
  const indexes = await prisma.$queryRawUnsafe<{ name: string; sql: string }[]>(
    dialect.database === "sqlite"
      ? `SELECT "name", "sql" FROM "sqlite_schema" WHERE "type" = 'index' AND "name" LIKE 'Audit%_idx'`
      : `SELECT indexname::text AS "name", indexdef AS "sql" FROM pg_indexes WHERE indexname LIKE 'Audit%_idx'`,
  );
  for (const { name } of indexes) await prisma.$executeRawUnsafe(`DROP INDEX "${name}"`);
  await work();
  for (const { sql } of indexes) await prisma.$executeRawUnsafe(sql);
}
