import { listEnclosingFolders } from "#core/kernel/consul/key-folders.ts";
import { countWrites } from "../names.ts";
import { parseStoredPlanFacts } from "../rows.ts";
import { textToLatin1 } from "../selection/selection.ts";
import type { PartialRestoreRecord } from "../store.ts";
import type { PartialRestoreFiles } from "./files.ts";
import { type ItemResultName, loadPlanResults } from "./results.ts";

const writtenResults: readonly ItemResultName[] = ["applied", "unknown", "undone", "undo_conflict"];

/** How many keys a partial restore has written or deleted, or may have, and how many of them were undone. */
type FolderWrites = { written: number; undone: number };

/** Reads the plan's files at most once. @returns a function that gives the counts of one of these folders. */
export async function countWritesInFolders(
  files: PartialRestoreFiles,
  plan: PartialRestoreRecord,
  folders: readonly string[],
): Promise<(folder: string) => FolderWrites> {
  const { changes, counts } = parseStoredPlanFacts(plan);
  const noWrites = { written: 0, undone: 0 };
  // Most plans stay in one folder, so their files needn't be read.
  if (changes !== null && changes.otherPaths === 0 && changes.path !== "") {
    const { path, restoredKeys, deletedKeys } = changes;
    const { applied, unknown, undone, undoConflict } = counts;
    const hasOnlyKeys = restoredKeys + deletedKeys === countWrites(counts);
    if (folders.every((folder) => (path.startsWith(folder) ? hasOnlyKeys : !folder.startsWith(path))))
      return (folder) =>
        path.startsWith(folder) ? { written: applied + unknown + undone + undoConflict, undone } : noWrites;
  }
  const writesByFolder = new Map(folders.map((folder) => [textToLatin1(folder), { ...noWrites }]));
  const { byItem } = await loadPlanResults(files, plan.id);
  for await (const { n, kind, id } of files.readItems(plan.id)) {
    const result = byItem.get(n)?.result;
    if (kind !== "kv" || result === undefined || !writtenResults.includes(result)) continue;
    for (const folder of ["", ...listEnclosingFolders(Buffer.from(id, "base64url").toString("latin1"))]) {
      const writes = writesByFolder.get(folder);
      if (writes === undefined) continue;
      writes.written += 1;
      if (result === "undone") writes.undone += 1;
    }
  }
  return (folder) => writesByFolder.get(textToLatin1(folder)) ?? noWrites;
}
