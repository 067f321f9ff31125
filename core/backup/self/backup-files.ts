import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import path from "node:path";
import { nullIfMissing } from "#core/kernel/files/missing-file.ts";
import { anchorsName, listCompleteFiles } from "./backup-file-names.ts";
import type { BackupFile } from "./series.ts";

/** The folders whose files go to destinations: archived audit entries, and the files of partial restores. */
const sentFolders = ["audit", "recoveries"];

/** A stored backup can also list other files: the temporary snapshots with which a restore is compared. */
export const isSentToDestinations = (name: string): boolean => sentFolders.includes(path.posix.dirname(name));
/** Whether a file contains values of Consul: those that a partial restore writes and replaces. */
export const containsConsulValues = (name: string): boolean => name.endsWith(".plan");
export const isAuditFileName = (name: string): boolean => name.startsWith("audit/");

/** @returns a function that lists the files beside the database. The checksum of each is calculated once. */
export function createBackupFileLister(dataFolder: string): () => Promise<BackupFile[]> {
  const checksums = new Map<string, string>();
  return async () => {
    const backupFiles: BackupFile[] = [];
    for (const folder of sentFolders) {
      for (const file of await listCompleteFiles(path.join(dataFolder, folder))) {
        const name = `${folder}/${file}`;
        if (name === anchorsName) continue;
        const facts = await stat(path.join(dataFolder, name)).catch(nullIfMissing);
        if (facts === null) continue;
        const key = `${name} ${facts.size} ${facts.mtimeMs}`;
        const sha256 = checksums.get(key) ?? (await hashFile(path.join(dataFolder, name)));
        checksums.set(key, sha256);
        backupFiles.push({ name, sha256 });
      }
    }
    return backupFiles;
  };
}

export async function hashFile(file: string): Promise<string> {
  const hash = createHash("sha256");
  for await (const chunk of createReadStream(file, { highWaterMark: 1024 * 1024 }))
    hash.update(chunk as Buffer);
  return hash.digest("hex");
}
