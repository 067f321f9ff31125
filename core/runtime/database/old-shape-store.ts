import { type Database, readSetting, writeSetting } from "#core/engine/db/index.ts";

const rowsAtOnce = 500;

/** Rewrites stored texts without changing the times of their rows, by which approvals recognize an edit. */
export function createOldShapeStore(db: Database) {
  const { prisma } = db;
  return {
    /** The names of the table and the column must be constants. */
    async rewriteColumn(
      table: string,
      column: string,
      rewrite: (text: string, id: string) => string | null,
    ): Promise<void> {
      const select = `SELECT "id", "${column}" AS "text" FROM "${table}" WHERE "id" > ? AND "${column}" IS NOT NULL ORDER BY "id" LIMIT ${rowsAtOnce}`;
      for (let lastId: string | undefined = ""; lastId !== undefined;) {
        const afterId: string = lastId;
        lastId = await db.transaction(async (tx) => {
          const rows = await tx.$queryRawUnsafe<{ id: string; text: string }[]>(select, afterId);
          for (const { id, text } of rows) {
            const newText = rewrite(text, id);
            if (newText !== text)
              await tx.$executeRawUnsafe(`UPDATE "${table}" SET "${column}" = ? WHERE "id" = ?`, newText, id);
          }
          return rows.at(-1)?.id;
        });
      }
    },

    async rewriteSetting(key: string, rewrite: (text: string) => string): Promise<void> {
      const text = await readSetting(prisma, key);
      if (text !== null) await writeSetting(prisma, key, rewrite(text));
    },

    async nameStalledWorkers(findNames: (alert: { title: string; detail: string }) => string): Promise<void> {
      for (const alert of await prisma.alarm.findMany({ where: { condition: "workers", reasons: null } }))
        await prisma.alarm.update({ where: { id: alert.id }, data: { reasons: findNames(alert) } });
    },
  };
}
