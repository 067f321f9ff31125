import { withRecordsFile } from "../test-records.ts";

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

const change = (dataFolder: string, sql: string): Promise<void> =>
  withRecordsFile(dataFolder, (db) => {
    // References to the table keep its name.
    db.pragma("legacy_alter_table = ON");
    db.pragma("foreign_keys = OFF");
    db.exec(sql);
  });
