import { classifyKindChurn } from "../compare/contract.ts";
import type { ContentsIndex } from "../contents-index/open.ts";
import { type RecordKind, recordKinds } from "../records/visitor.ts";
import type { ChangeCounts, ChangeSummary, ChangeType } from "./contract.ts";
import { createGroupTally } from "./group-tally.ts";
import { compareIndexedKeys, type KeyChangeBasis } from "./key-changes.ts";
import { type OldKeys, readOldKeys } from "./old-keys.ts";
import { createPathTally } from "./path-tally.ts";
import { countRecordChanges } from "./record-changes.ts";

const noChanges: ChangeCounts = { added: 0, changed: 0, removed: 0, churn: 0 };

/** Collects the changed keys of a summary, which must come in byte order. */
export function createKeyChangeTally(oldKeys: OldKeys) {
  const changedPaths = createPathTally();
  const removed = createPathTally();
  const groups = createGroupTally(oldKeys);
  return {
    add(change: ChangeType, keys: Buffer, start: number, end: number): void {
      changedPaths.add(change, keys, start, end);
      if (change === "removed") removed.add(change, keys, start, end);
      groups.add(change, keys.subarray(start, end));
    },
    summarize: (): Omit<ChangeSummary, "kinds"> => ({
      mostlyIn: changedPaths.listMostChangedPaths(3, 0.8),
      removedFrom: removed.listMostChangedPaths(20, 1),
      groups: groups.listBusiestGroups(),
    }),
  };
}

/**
 * Finds the changes between two snapshots of a datacenter from the indexes of their contents, without reading an
 * archive.
 * @param before null: `after` is the first snapshot, and only its records are counted
 * @param dayOld the snapshot whose keys count as old
 * @throws ContentsIndexError if an index is damaged: create it again from the archive
 */
export async function summarizeChanges(
  before: ContentsIndex | null,
  after: ContentsIndex,
  basis: KeyChangeBasis = "values",
  dayOld: ContentsIndex | null = before,
): Promise<ChangeSummary> {
  const keyChanges = createKeyChangeTally(
    await readOldKeys((dayOld ?? after).kv, (before ?? after).kv, after.kv),
  );
  const countKindChanges = async (kind: RecordKind): Promise<ChangeCounts> => {
    // Sessions, coordinates and similar records change all the time.
    if (before === null || classifyKindChurn(kind) !== "none") return noChanges;
    if (kind !== "kv") return countRecordChanges(kind, before, after);
    return compareIndexedKeys(before.kv, after.kv, basis, keyChanges.add);
  };
  const kinds: ChangeSummary["kinds"][number][] = [];
  for (const kind of recordKinds) {
    const countBefore = before?.count(kind) ?? 0;
    const countAfter = after.count(kind);
    if (countBefore + countAfter > 0)
      kinds.push({ kind, before: countBefore, after: countAfter, ...(await countKindChanges(kind)) });
  }
  return { kinds, ...keyChanges.summarize() };
}
