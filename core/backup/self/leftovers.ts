import { readdir, rm } from "node:fs/promises";
import path from "node:path";
import { nullIfMissing } from "#core/kernel/files/missing-file.ts";
import { rehearsalFileName } from "#core/kernel/settings/rehearsal.ts";
import { archivesName, backupFolders, databaseName, keyFileName } from "./backup-file-names.ts";
import { changesName } from "./series.ts";

/** The suffix of unverified files. A restore deletes no file without it. */
export const unfinishedSuffix = ".restoring";
export const lockName = "instance.lock";
/** In the data folder: the paths of the files that a restore is giving their final names, one per line. */
export const journalName = `renamed${unfinishedSuffix}`;

/** SQLite keeps these files beside a database that is open. */
export const toSqliteSidecarPaths = (database: string): string[] =>
  ["-wal", "-shm", "-journal"].map((suffix) => `${database}${suffix}`);

/**
 * Removes the unverified files of a failed or killed restore. It only looks where a restore writes.
 * @param archives the archive folder; null if this restore doesn't write there
 */
export async function removeUnfinished(dataFolder: string, archives: string | null): Promise<void> {
  const names = [databaseName, keyFileName, changesName, rehearsalFileName].map(
    (name) => name + unfinishedSuffix,
  );
  for (const name of [...names, ...toSqliteSidecarPaths(databaseName + unfinishedSuffix)])
    await rm(path.join(dataFolder, name), { force: true });
  const folders = [archivesName, ...backupFolders].map((name) => path.join(dataFolder, name));
  for (const folder of new Set(archives === null ? folders : [...folders, archives]))
    for (const name of (await readdir(folder).catch(nullIfMissing)) ?? [])
      if (name.endsWith(unfinishedSuffix)) await rm(path.join(folder, name));
}
