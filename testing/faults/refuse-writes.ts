import path from "node:path";
import Sqlite from "better-sqlite3";
import { waitFor } from "../wait-for.ts";

/** SQLite's error for a full disk. */
const words = "database or disk is full";
let number = 0;

/**
 * Makes the real database refuse writes of one kind, like a full disk: Snapkeep's statement fails and its transaction
 * is rolled back.
 * @param when SQL with OLD and NEW.
 * @returns a function that allows them again.
 */
export async function refuseWrites(
  dataFolder: string,
  { act, table, when = "1" }: { act: "INSERT" | "UPDATE"; table: string; when?: string },
): Promise<() => Promise<void>> {
  number += 1;
  const name = `refused_${number}`;
  await change(
    dataFolder,
    `CREATE TRIGGER "${name}" BEFORE ${act} ON "${table}" WHEN ${when} BEGIN SELECT RAISE(ABORT, '${words}'); END`,
  );
  return () => change(dataFolder, `DROP TRIGGER IF EXISTS "${name}"`);
}

/** Hides a table, so that it can't be read. @returns a function that restores it. */
export async function hideTable(dataFolder: string, table: string): Promise<() => Promise<void>> {
  await change(dataFolder, `ALTER TABLE "${table}" RENAME TO "${table}_hidden"`);
  let isHidden = true;
  return async () => {
    if (isHidden) await change(dataFolder, `ALTER TABLE "${table}_hidden" RENAME TO "${table}"`);
    isHidden = false;
  };
}

/** Tries again in turns: Snapkeep's own transaction, in this very process, must be able to end meanwhile. */
async function change(dataFolder: string, sql: string): Promise<void> {
  const file = new Sqlite(path.join(dataFolder, "snapkeep.db"), { timeout: 0 });
  try {
    // References to the table keep its name.
    file.pragma("legacy_alter_table = ON");
    file.pragma("foreign_keys = OFF");
    await waitFor("the records to be free", async () => file.exec(sql), { intervalMs: 5 });
  } finally {
    file.close();
  }
}
