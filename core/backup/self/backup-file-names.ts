import { readdir } from "node:fs/promises";
import path from "node:path";

/**
 * The names of the files in a backup, as in the data folder. Left out are files that a start creates again or removes:
 * comparisons, drills, locks, the count of starts, and copies of the database from before an upgrade.
 */
export const databaseName = "snapkeep.db";
export const keyFileName = "secret.key";
export const checksumsFileName = "SHA256SUMS";
export const anchorsName = "audit/anchors.jsonl";
export const archivesName = "archives";
/**
 * Archived audit entries, comparisons after restores, and the plans and results that are needed to undo partial
 * restores.
 */
export const backupFolders = ["audit", "restores/checks", "recoveries"] as const;

const allowedNamePattern = new RegExp(
  `^(${databaseName}|${keyFileName}|${checksumsFileName}|(${[archivesName, ...backupFolders].join("|")})/[\\w][\\w.:-]*)$`,
);

/** Whether a name is allowed in a backup. Others could point outside the data folder. */
export const isAllowedBackupName = (name: string): boolean => allowedNamePattern.test(name);

/** Complete files in a folder; empty if it doesn't exist. */
export async function listCompleteFiles(folder: string): Promise<string[]> {
  const entries = await readdir(folder, { withFileTypes: true }).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return [];
    throw error;
  });
  return entries
    .filter((entry) => entry.isFile() && !entry.name.endsWith("partial"))
    .map(({ name }) => name)
    .filter((name) => isAllowedBackupName(path.posix.join(archivesName, name)))
    .sort();
}
