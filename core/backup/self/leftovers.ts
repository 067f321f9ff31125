import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { openFault } from "#core/engine/db/index.ts";
import { AppError } from "#core/kernel/errors.ts";

/** The suffix of unverified files. */
export const unfinishedSuffix = ".restoring";
export const lockName = "instance.lock";
/** In the data folder: the paths of the files that a restore is giving their final names, one per line. */
export const journalName = `renamed${unfinishedSuffix}`;

/** SQLite keeps files beside a database that is open. */
const isUnfinished = (file: string): boolean => /\.restoring(?:-wal|-shm|-journal)?$/.test(file);

/** A new ext4 volume has `lost+found`, which only root can read. */
async function* filesIn(folder: string): AsyncGenerator<string> {
  const entries = await readdir(folder, { withFileTypes: true }).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return [];
    throw openFault(folder, error);
  });
  for (const entry of entries) {
    if (entry.name === "lost+found" || entry.name.startsWith(lockName)) continue;
    if (entry.isDirectory()) yield* filesIn(path.join(folder, entry.name));
    else yield path.join(folder, entry.name);
  }
}

/**
 * The files that a killed restore has left in a folder.
 * @param otherwise what the user can do instead of moving the folder away
 * @throws AppError `conflict` if the folder has any other file.
 */
export async function leftoversIn(folder: string, dataFolder: string, otherwise: string): Promise<string[]> {
  const journal = await readFile(path.join(dataFolder, journalName), "utf8").catch(() => "");
  const renamed = new Set(journal.split("\n"));
  const left: string[] = [];
  for await (const file of filesIn(folder)) {
    if (!isUnfinished(file) && !renamed.has(file))
      throw new AppError({
        code: "conflict",
        userMessage: `${folder} is not empty (it contains ${path.basename(file)}). Backups can only be restored to an empty or new folder. Move this folder away, or ${otherwise}.`,
      });
    left.push(file);
  }
  return left;
}
