import { accessSync, constants, mkdirSync, readdirSync, rmSync, statSync } from "node:fs";
import { hostname } from "node:os";
import path from "node:path";
import { AppError, toErrorCode } from "#core/kernel/errors.ts";
import { readProcessUserName } from "#core/kernel/files/owner.ts";

/** @throws AppError with the name of the variable if this user can't write there */
export function prepareDataFolder(folder: string): void {
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    accessSync(folder, constants.W_OK | constants.X_OK);
  } catch (error) {
    throw new AppError(
      "storage_failed",
      `User ${readProcessUserName()} can't write to the data folder ${folder}. Change its owner, or set SNAPKEEP_DATA to another folder.`,
      { cause: error },
    );
  }
}

/**
 * Warns if all users of the host can read the folder; null otherwise. The permissions of an existing folder aren't
 * changed, because they may be intended. Files written by Snapkeep are protected in any case.
 */
export function checkDataFolderPermissions(folder: string): string | null {
  const stats = statSync(folder);
  const mode = stats.mode & 0o777;
  // Windows has no such permission bits.
  if (process.platform === "win32" || (mode & 0o007) === 0) return null;
  // If this user doesn't own the folder, the chmod could lock them out, even if root runs it.
  const advice = [0, stats.uid].includes(process.geteuid?.() ?? 0)
    ? `Run: chmod o-rwx '${folder}'`
    : `Only its owner (UID ${stats.uid}) can change that.`;
  return `Other users of this host can open the data folder ${folder} (mode ${mode.toString(8)}). ${advice}`;
}

const programPrefix = ".program-";

/**
 * Removes copies of the program that a crash has left. An installed package runs from one in the data folder
 * (scripts/package/own-copy.mjs).
 *
 * @param running the folder of this process's program
 * @param isShared whether other instances may run from the same data folder
 */
export function removeOldProgramCopies(dataFolder: string, running: string, isShared: boolean): void {
  const copies = readdirSync(dataFolder).filter((name) => name.startsWith(programPrefix));
  const former = copies.filter(
    (name) => name !== path.basename(running) && (!isShared || isLeftByEndedProcess(name)),
  );
  for (const name of former) rmSync(path.join(dataFolder, name), { recursive: true, force: true });
}

/** Whether a process of this host made the copy and has ended. */
function isLeftByEndedProcess(name: string): boolean {
  const parts = name.slice(programPrefix.length).split(".");
  const pid = Number(parts.at(-2));
  if (parts.slice(0, -2).join(".") !== hostname() || !Number.isInteger(pid)) return false;
  try {
    process.kill(pid, 0);
    return false;
  } catch (error) {
    return toErrorCode(error) === "ESRCH";
  }
}
