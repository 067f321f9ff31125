import { hasKeyPrefix } from "#core/engine/archive/contents-index/index.ts";
import { countWrites } from "../names.ts";
import { parseStoredPlanFacts } from "../rows.ts";
import type { PartialRestoreRecord } from "../store.ts";
import type { PartialRestoreFiles } from "./files.ts";
import { parsePlanItem } from "./plan-item.ts";
import { type ItemResultName, loadPlanResults } from "./results.ts";

const writtenResults: readonly ItemResultName[] = ["applied", "unknown", "undone", "undo_conflict"];

/** How many keys in a folder a partial restore has written or deleted, or may have, and how many of them were undone. */
export async function countWritesInFolder(
  files: PartialRestoreFiles,
  plan: PartialRestoreRecord,
  folder: string,
): Promise<{ written: number; undone: number }> {
  const { changes, counts } = parseStoredPlanFacts(plan);
  const writes = { written: 0, undone: 0 };
  // Most plans stay in one folder, so their files needn't be read.
  if (changes !== null && changes.otherPaths === 0 && changes.path !== "") {
    const { path, restoredKeys, deletedKeys } = changes;
    if (!path.startsWith(folder) && !folder.startsWith(path)) return writes;
    const { applied, unknown, undone, undoConflict } = counts;
    if (path.startsWith(folder) && restoredKeys + deletedKeys === countWrites(counts))
      return { written: applied + unknown + undone + undoConflict, undone };
  }
  const prefix = Buffer.from(folder);
  const { byItem } = await loadPlanResults(files, plan.id);
  for await (const { text } of files.readLines(plan.id, "items")) {
    const { n, kind, id } = parsePlanItem(text);
    const result = byItem.get(n)?.result;
    if (kind !== "kv" || result === undefined || !hasKeyPrefix(Buffer.from(id, "base64url"), prefix))
      continue;
    if (writtenResults.includes(result)) writes.written += 1;
    if (result === "undone") writes.undone += 1;
  }
  return writes;
}
