import { classifyKindChurn } from "../compare/contract.ts";
import type { ContentsIndex } from "../contents-index/open.ts";
import { type RecordKind, recordKinds } from "../records/visitor.ts";
import type { ChangeCounts, ChangeSummary } from "./contract.ts";
import { compareIndexedKeys } from "./key-changes.ts";
import { createPathTally } from "./path-tally.ts";
import { countRecordChanges } from "./record-changes.ts";

const noChanges: ChangeCounts = { added: 0, changed: 0, removed: 0, churn: 0 };

/**
 * Finds the changes between two snapshots of a datacenter from the indexes of their contents, without reading an
 * archive.
 * @param before null: `after` is the first snapshot, and only its records are counted
 * @throws ContentsIndexError if an index is damaged: create it again from the archive
 */
export async function summarizeChanges(
  before: ContentsIndex | null,
  after: ContentsIndex,
): Promise<ChangeSummary> {
  const changedPaths = createPathTally();
  const removed = createPathTally();
  const countKindChanges = async (kind: RecordKind): Promise<ChangeCounts> => {
    // Sessions, coordinates and similar records change all the time.
    if (before === null || classifyKindChurn(kind) !== "none") return noChanges;
    if (kind !== "kv") return countRecordChanges(kind, before, after);
    return compareIndexedKeys(before.kv, after.kv, (change, keys, start, end) => {
      changedPaths.add(change, keys, start, end);
      if (change === "removed") removed.add(change, keys, start, end);
    });
  };
  const kinds: ChangeSummary["kinds"][number][] = [];
  for (const kind of recordKinds) {
    const countBefore = before?.count(kind) ?? 0;
    const countAfter = after.count(kind);
    if (countBefore + countAfter > 0)
      kinds.push({ kind, before: countBefore, after: countAfter, ...(await countKindChanges(kind)) });
  }
  return {
    kinds,
    mostlyIn: changedPaths.listMostChangedPaths(3, 0.8),
    removedFrom: removed.listMostChangedPaths(20, 1),
  };
}
