// A file and a transaction can't change together. So the new key waits in a second file until the database has it, and
// the next process that opens the database moves it into place.
import { existsSync, readdirSync, readFileSync, realpathSync, renameSync, writeFileSync } from "node:fs";
import path from "node:path";
import { AppError } from "#core/kernel/errors.ts";
import { inheritFolderOwner } from "#core/kernel/files/owner.ts";
import { flushToDiskSync } from "#core/kernel/files/sync-folder.ts";
import { toFileOpenError } from "./file-errors.ts";
import { computeMarkFromKey } from "./key-mark.ts";

export const toKeyFilePath = (dataFolder: string): string => path.join(dataFolder, "secret.key");

/** The key file can be a link to another volume. The next key must then be written there, too. */
function resolveKeyFile(dataFolder: string): string {
  const file = toKeyFilePath(dataFolder);
  return existsSync(file) ? realpathSync(file) : file;
}

const resolveNextKeyFile = (dataFolder: string): string => `${resolveKeyFile(dataFolder)}.next`;
const resolveOldKeyPrefix = (dataFolder: string): string => `${resolveKeyFile(dataFolder)}.old-`;
export const resolveOldKeyFile = (dataFolder: string, mark: string): string =>
  `${resolveOldKeyPrefix(dataFolder)}${mark.slice(0, 8)}`;

/** The mark of the key in a file; null if it can't be read. */
export function readKeyFileMark(file: string): string | null {
  try {
    return computeMarkFromKey(readFileSync(file, "utf8").trim());
  } catch {
    return null;
  }
}

/** The files of earlier keys that are still beside the current one. */
export function listOldKeyFiles(dataFolder: string): string[] {
  const prefix = resolveOldKeyPrefix(dataFolder);
  const folder = path.dirname(prefix);
  const names = existsSync(folder) ? readdirSync(folder) : [];
  return names.map((name) => path.join(folder, name)).filter((file) => file.startsWith(prefix));
}

/** Saves the new key and a copy of the old one, before the database changes. @throws AppError */
export function writeOldAndNextKeyFiles(dataFolder: string, keys: { old: string; next: string }): void {
  writeKey(resolveOldKeyFile(dataFolder, computeMarkFromKey(keys.old)), keys.old);
  writeKey(resolveNextKeyFile(dataFolder), keys.next);
}

/**
 * Moves the new key into place if the database has it.
 * @param storedKeyMark the mark in the database
 * @throws AppError `storage_failed` with the command that does it.
 */
export function finishKeyFileRotation(dataFolder: string, storedKeyMark: string | null): void {
  const next = resolveNextKeyFile(dataFolder);
  const file = resolveKeyFile(dataFolder);
  if (storedKeyMark === null || readKeyFileMark(next) !== storedKeyMark) return;
  try {
    renameSync(next, file);
    flushToDiskSync(path.dirname(file));
  } catch (cause) {
    // Another process has moved it.
    if (readKeyFileMark(file) === storedKeyMark) return;
    throw new AppError(
      "storage_failed",
      `The instance key was rotated, but ${file} can't be replaced. Put the contents of ${next} into it, then delete ${next}.`,
      { cause },
    );
  }
}

/**
 * Whether the key file has the right key, for example if SNAPKEEP_SECRET was added later by mistake. Finishes an
 * interrupted rotation first.
 */
export function finishRotationAndMatchKeyFile(dataFolder: string, storedKeyMark: string | null): boolean {
  finishKeyFileRotation(dataFolder, storedKeyMark);
  return storedKeyMark !== null && readKeyFileMark(toKeyFilePath(dataFolder)) === storedKeyMark;
}

function writeKey(file: string, key: string): void {
  try {
    writeFileSync(file, `${key}\n`, { mode: 0o600 });
    inheritFolderOwner(file);
    flushToDiskSync(file);
    flushToDiskSync(path.dirname(file));
  } catch (cause) {
    throw toFileOpenError(file, cause);
  }
}
