import Sqlite from "better-sqlite3";
import { AppError } from "#core/kernel/errors.ts";
import { inheritFolderOwner } from "#core/kernel/files/owner.ts";
import { isSqliteLocked, toFileOpenError } from "./file-errors.ts";

/**
 * Stops a second process from using the same data folder: it would treat rows in progress as leftovers of a crash. The
 * operating system releases the lock when the process ends in any way.
 * @returns a function that releases the lock.
 * @throws AppError `conflict` if another process has it; `storage_full` or `storage_failed` if the file can't be
 * locked.
 */
export function lockInstance(file: string): () => void {
  let db: Sqlite.Database | null = null;
  try {
    db = new Sqlite(file, { timeout: 0 });
    inheritFolderOwner(file);
    // Without a journal file, so that the lock also works on a full disk.
    db.pragma("journal_mode = MEMORY");
    db.pragma("locking_mode = EXCLUSIVE");
    db.exec("BEGIN EXCLUSIVE");
  } catch (cause) {
    db?.close();
    if (!isSqliteLocked(cause)) throw toFileOpenError(file, cause);
    throw new AppError(
      "conflict",
      `Another Snapkeep process is using this data folder (${file} is locked). Stop it first, or set SNAPKEEP_DATA to another folder.`,
      { cause },
    );
  }
  return () => db.close();
}
