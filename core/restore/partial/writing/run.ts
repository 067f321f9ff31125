import type { PartialRestoreCounts } from "../contract.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import type { PartialRestoreFiles } from "../plan-files/files.ts";
import type { ItemResultName } from "../plan-files/results.ts";

/** For applying and undoing. */
export type PartialRestoreRunDeps = {
  files: PartialRestoreFiles;
  id: string;
  reading: PlanConnection;
  isStopping: () => boolean;
  onProgress: (done: number) => void;
};
/** Why it ended early, in the words of Consul or the network, or null. */
export type PlanWriteEnd = { stoppedBy: string | null };

export const changedSincePlanText = "Skipped, because it changed after the plan was created.";
export const matchedText = "Someone else made this change after the plan was created.";
export const changedSinceRestoreText = "Skipped, because it changed after it was restored.";
/** For a key with the wanted value that someone else may have written. */
export const unknownIndexText =
  "It is unknown whether Snapkeep wrote the current value, so it can't be undone safely.";

type ResultCountName = Exclude<keyof PartialRestoreCounts, "create" | "update" | "delete" | "unchanged">;
const countNamesByResult: Record<ItemResultName, ResultCountName> = {
  applied: "applied",
  matched: "matched",
  conflict: "conflict",
  refused: "refused",
  unknown: "unknown",
  undone: "undone",
  undo_conflict: "undoConflict",
};

export const noCounts: PartialRestoreCounts = {
  create: 0,
  update: 0,
  delete: 0,
  unchanged: 0,
  applied: 0,
  matched: 0,
  conflict: 0,
  refused: 0,
  unknown: 0,
  undone: 0,
  undoConflict: 0,
};

/** The number of items per result. */
export function countResults(
  planned: PartialRestoreCounts,
  results: Iterable<{ result: ItemResultName }>,
): PartialRestoreCounts {
  const { create, update, unchanged } = planned;
  const counts = { ...noCounts, create, update, delete: planned.delete, unchanged };
  for (const { result } of results) counts[countNamesByResult[result]] += 1;
  return counts;
}
