import { statfsSync, statSync } from "node:fs";
import path from "node:path";
import { AppError, isAppError, toErrorCode, toErrorMessage } from "#core/kernel/errors.ts";
import { isOutOfSpace } from "#core/kernel/files/out-of-space.ts";
import { readProcessUserName } from "#core/kernel/files/owner.ts";

export const isSqliteLocked = (cause: unknown): boolean => /^SQLITE_(BUSY|LOCKED)/.test(toErrorCode(cause));

/** Whether the data is damaged, as opposed to a problem with the disk or permissions. */
export const isSqliteDamaged = (cause: unknown): boolean =>
  /^SQLITE_(CORRUPT|NOTADB)/.test(toErrorCode(cause));

/** Explains why a file in the data folder can't be used, except for locks and damage. */
export function toFileOpenError(file: string, cause: unknown): AppError {
  if (isDiskFull(file, cause))
    return new AppError(
      "storage_full",
      `Can't write ${path.basename(file)}: the disk of ${path.dirname(file)} is full. Free up space, then try again.`,
      { cause },
    );
  return new AppError(
    "storage_failed",
    `Can't open ${file}: ${toErrorMessage(cause)}.${describeWrongOwner(file)}`,
    { cause },
  );
}

/** Explains a statement that has failed on a full disk; null for other errors. Prisma only keeps SQLite's words. */
export function toDatabaseFullError(cause: unknown): AppError | null {
  if (isAppError(cause) || !toErrorMessage(cause).includes("database or disk is full")) return null;
  const userMessage = "The disk of Snapkeep's database is full. Free up space, then try again.";
  return new AppError("storage_full", userMessage, { cause });
}

/** SQLite reports some of these as disk errors, for example if its log can't grow. */
function isDiskFull(file: string, cause: unknown): boolean {
  const code = toErrorCode(cause);
  if (code === "SQLITE_FULL" || isOutOfSpace(cause)) return true;
  if (!/^SQLITE_(IOERR|CANTOPEN)/.test(code)) return false;
  try {
    return statfsSync(path.dirname(file)).bavail === 0;
  } catch {
    return false;
  }
}

/** A command run by root may have left a file that the server can't write. */
function describeWrongOwner(file: string): string {
  const uid = process.geteuid?.();
  const foreignEntry = [file, path.dirname(file)]
    .map((entryPath) => ({ entryPath, ownerUid: readOwnerUid(entryPath) }))
    .find(({ ownerUid }) => ownerUid !== null && ownerUid !== uid);
  if (uid === undefined || uid === 0 || foreignEntry === undefined) return "";
  return ` ${foreignEntry.entryPath} is owned by UID ${foreignEntry.ownerUid}, but Snapkeep runs as ${readProcessUserName()} (${uid}). Change the owner with chown.`;
}

/** null if the file is missing, or a folder above it can't be entered. */
function readOwnerUid(file: string): number | null {
  try {
    return statSync(file).uid;
  } catch {
    return null;
  }
}
