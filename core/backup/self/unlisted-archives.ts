import { readdir } from "node:fs/promises";
import path from "node:path";
import { readSnapshotIdsFromCopy } from "#core/engine/db/index.ts";
import type { Env } from "#core/kernel/env.ts";
import { nullIfMissing } from "#core/kernel/files/missing-file.ts";
import { resolveArchivesFolder } from "#core/kernel/settings/archives-folder.ts";
import { databaseName } from "./backup-file-names.ts";

/** Counts the archives that a restored database doesn't know, usually because they are newer than its backup. */
export async function countUnlistedArchives(env: Env): Promise<number> {
  const names = (await readdir(resolveArchivesFolder(env)).catch(nullIfMissing)) ?? [];
  const listedIds = readSnapshotIdsFromCopy(path.join(env.SNAPKEEP_DATA, databaseName));
  return names.filter((name) => name.endsWith(".snap") && !listedIds.has(path.basename(name, ".snap")))
    .length;
}
