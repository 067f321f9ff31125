import { z } from "zod";
import { type Database, readSetting } from "#core/engine/db/index.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { type AuditService, createSystemSubject } from "#core/platform/audit/index.ts";

/** Data that a restore writes into the database for the next start. */
export const databaseRestoredKey = "records.restored";

const note = z.object({
  /** The location of the backup. */
  from: z.string(),
  /** The time of the last included change; null: unknown. */
  at: z.string().nullable().default(null),
  /** The archives were lost with the host, so their copies are used. */
  withoutArchives: z.boolean().default(false),
});
const storedNote = defineStoredJson("the note about the restore of its database", note);
export const serializeRestoredNote = (restoreDetails: z.input<typeof note>): string =>
  JSON.stringify(note.parse(restoreDetails));

/** Whether this is the first start after a restore of the database, with its details. */
export async function readDatabaseRestoreNote({ prisma }: Database): Promise<z.output<typeof note> | null> {
  const text = await readSetting(prisma, databaseRestoredKey);
  return text === null ? null : storedNote.readOr(text, note.parse({ from: "an unknown backup" }));
}

/** Records the restore in the audit log. The entry before this one is the last from the backup. */
export async function auditRestoreAndClearNote(db: Database, audit: AuditService): Promise<void> {
  const restoreDetails = await readDatabaseRestoreNote(db);
  if (restoreDetails === null) return;
  const target = { id: null, label: restoreDetails.from };
  const detail = restoreDetails.at === null ? null : `database as of ${restoreDetails.at}`;
  await db.transaction(async (tx) => {
    await audit.write(
      createSystemSubject({ action: "records.restore", by: "snapkeep", target }),
      "ok",
      detail,
      tx,
    );
    await tx.setting.delete({ where: { key: databaseRestoredKey } });
  });
}
