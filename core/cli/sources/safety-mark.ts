// The safety snapshots of `snapkeep restore` have the data of an accident, so `latest --in` must recognize them.
import { readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { safetyFilePrefix } from "#core/kernel/text/file-mark.ts";
import { isExistingPath } from "./archive-file.ts";

const markSuffix = ".is-safety";

const hasSafetyName = (file: string): boolean => path.basename(file).startsWith(safetyFilePrefix);

/** A safety snapshot with a name of the user's choice gets an empty file next to it. */
export async function markAsSafetyFile(file: string): Promise<void> {
  if (!hasSafetyName(file)) await writeFile(`${file}${markSuffix}`, "");
}

export const isSafetyMark = (file: string): boolean => file.endsWith(markSuffix);

export const isSafetyFile = async (file: string): Promise<boolean> =>
  hasSafetyName(file) || isExistingPath(`${file}${markSuffix}`);

/**
 * Lists in the mark the AccessorIDs of the tokens that the restore has removed. If that fails, a rollback asks about
 * these tokens, so it doesn't change the restore's outcome.
 */
export async function saveRemovedTokenIds(file: string, ids: readonly string[]): Promise<void> {
  if (ids.length > 0) await writeFile(`${file}${markSuffix}`, `${ids.join("\n")}\n`).catch(() => undefined);
}

/** Empty without a readable mark. */
export const readRemovedTokenIds = (file: string): Promise<string[]> =>
  readFile(`${file}${markSuffix}`, "utf8").then(
    (text) => text.match(/\S+/g) ?? [],
    () => [],
  );
