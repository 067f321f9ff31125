import type { Dirent } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { openFault, postgresqlMarkName, readDatabaseUrl } from "#core/engine/db/index.ts";
import type { Env } from "#core/kernel/env.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import { databaseName } from "./held.ts";
import { journalName, lockName, unfinishedSuffix } from "./leftovers.ts";

/**
 * A backup can be restored into any folder without a database, with two exceptions. A rehearsal ends with the deletion
 * of its folder, and a folder of PostgreSQL can be in use without having a database file or a lock.
 * @param archives the archive folder; null if this restore doesn't write there
 * @throws AppError `conflict`
 */
export async function assertRestorable(env: Env, archives: string | null): Promise<void> {
  const dataFolder = path.resolve(env.SNAPKEEP_DATA);
  const names = (await listFolderEntries(dataFolder)).map(({ name }) => name);
  if (env.isRehearsal || names.includes(postgresqlMarkName) || readDatabaseUrl(env) !== null) {
    const rule = `${env.isRehearsal ? "A rehearsal" : "With PostgreSQL, a restore"} needs an empty folder.`;
    const journal = await readFile(path.join(dataFolder, journalName), "utf8").catch(() => "");
    const restoredFiles = new Set(journal.split("\n"));
    await assertEmpty(dataFolder, restoredFiles, `${rule} Set SNAPKEEP_DATA to a new one.`);
    if (archives !== null) await assertEmpty(archives, restoredFiles, `${rule} Add --without-archives.`);
  }
  if (names.includes(databaseName))
    throw createConflictError(
      `${dataFolder} already has a database. To replace it, stop Snapkeep, rename ${databaseName}, and run this command again. Leave all other files where they are.`,
    );
}

/** The files of an interrupted restore don't count. A new ext4 volume has `lost+found`, which only root can read. */
async function assertEmpty(
  folder: string,
  restoredFiles: ReadonlySet<string>,
  advice: string,
  root: string = folder,
): Promise<void> {
  for (const entry of await listFolderEntries(folder)) {
    const file = path.join(folder, entry.name);
    if (entry.name === "lost+found" || entry.name.startsWith(lockName)) continue;
    if (entry.isDirectory()) await assertEmpty(file, restoredFiles, advice, root);
    else if (!entry.name.includes(unfinishedSuffix) && !restoredFiles.has(file))
      throw createConflictError(`${root} is not empty (it contains ${path.relative(root, file)}). ${advice}`);
  }
}

const listFolderEntries = (folder: string): Promise<Dirent[]> =>
  readdir(folder, { withFileTypes: true }).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return [];
    throw openFault(folder, error);
  });
