import type { Database } from "#core/engine/db/index.ts";
import { parseTokenGrants } from "#core/platform/tokens/index.ts";

/** Up to 2.0, only the audit log knew which snapshots a folder's token had asked for, and who had deleted a snapshot. */
export async function copyFactsFromAuditLog({ db }: { db: Database }): Promise<void> {
  const { prisma } = db;
  await prisma.$executeRaw`UPDATE "Deletion" SET "isManual" = true WHERE "id" IN (SELECT "targetId" FROM "AuditEntry"
    WHERE "actorKind" IN ('person', 'token') AND "entry" IN (SELECT max("entry") FROM "AuditEntry"
      WHERE "action" = 'snapshot.delete' AND "outcome" = 'ok' GROUP BY "targetId"))`;
  for (const { id: callerId, grantsJson } of await prisma.apiToken.findMany()) {
    const folder = parseTokenGrants(grantsJson)[0]?.folder;
    if (folder === undefined) continue;
    const entries = await prisma.auditEntry.findMany({
      where: { actorId: callerId, action: "snapshot.take", outcome: "intent" },
    });
    await db.transaction(async (tx) => {
      for (const { correlationId: id, targetId: snapshotId, actorName: byName, at } of entries) {
        const snapshot = await tx.snapshot.findUnique({ where: { id: snapshotId ?? "" } });
        if (snapshot === null) continue;
        // A shared snapshot has the name of the first token that asked for it.
        const note = snapshot.byName === byName ? snapshot.note : "";
        const create = { id, snapshotId: snapshot.id, folder, note, callerId, byName, at };
        await tx.snapshotRequest.upsert({ where: { id }, create, update: {} });
      }
    });
  }
}
