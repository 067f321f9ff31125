import type { Database, Tx } from "./database.ts";
import { writeSetting } from "./settings.ts";

/** How many of the rows that each connection has changed were bookkeeping. */
const bookkeepingRows = new WeakMap<Database["prisma"], number>();

/**
 * Marks a written row as no reason for a backup: it changes although nothing happens, and a restored database can do
 * without the change. Call it in the transaction of the write, so that `readChangeMark` can't see one without the other.
 */
export function countRowAsBookkeeping(db: Database, rowCount = 1): void {
  bookkeepingRows.set(db.prisma, (bookkeepingRows.get(db.prisma) ?? 0) + rowCount);
}

/** Writes a setting that is only bookkeeping. @param tx the open transaction, if there is one. */
export async function writeBookkeeping(db: Database, key: string, value: string, tx?: Tx): Promise<void> {
  if (tx === undefined) return db.transaction((ownTx) => writeBookkeeping(db, key, value, ownTx));
  await writeSetting(tx, key, value);
  countRowAsBookkeeping(db);
}

/**
 * A text that stays the same for as long as only bookkeeping is written to an SQLite database. SQLite itself counts the
 * rows that this connection has changed, and the commits of other processes, so no write can go unnoticed.
 */
export const readChangeMark = (db: Database): Promise<string> =>
  db.transaction(async (tx) => {
    const [counts] = await tx.$queryRaw<{ ownRows: bigint; otherCommits: bigint }[]>`
      SELECT total_changes() AS "ownRows", "data_version" AS "otherCommits" FROM pragma_data_version`;
    if (counts === undefined) throw new Error("SQLite has no data version");
    return `${Number(counts.ownRows) - (bookkeepingRows.get(db.prisma) ?? 0)} ${counts.otherCommits}`;
  });

/** Writes to the database to test it. @throws the error if that isn't possible. */
export const probeDatabaseWrite = (db: Database): Promise<void> =>
  writeBookkeeping(db, "probe", new Date().toISOString());
