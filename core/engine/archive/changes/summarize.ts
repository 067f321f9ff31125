import { groupBy } from "#core/kernel/collections/group-by.ts";
import { classifyKindChurn } from "../compare/contract.ts";
import type { ContentsIndex } from "../contents-index/open.ts";
import { type RecordKind, recordKinds } from "../records/visitor.ts";
import type { ChangeCounts, ChangeSummary, ChangeType, FoldersByCount } from "./contract.ts";
import { createFolderTally, type TalliedFolder } from "./folder-tally.ts";
import { compareIndexedKeys, type KeyChangeBasis } from "./key-changes.ts";
import { createPathTally } from "./path-tally.ts";
import { countRecordChanges } from "./record-changes.ts";

const noChanges: ChangeCounts = { added: 0, changed: 0, removed: 0, churn: 0 };
const foldersKept = 1_000;
/** Every summary is kept for more than a year, so a longer key only has its folder's name. */
const namedKeyBytesMax = 200;

function groupFoldersByCount(folders: readonly TalliedFolder[]): FoldersByCount {
  const pickName = ({ name, count, firstKeys: [key = name] }: TalliedFolder) =>
    count === 1 && key.length <= namedKeyBytesMax ? key : name;
  return [...groupBy(folders.slice(0, foldersKept), ({ count }) => count)].map(([count, group]) => [
    count,
    group.map(pickName),
  ]);
}

/** Collects the changed keys of a summary, which must come in byte order. */
export function createKeyChangeTally() {
  const changedPaths = createPathTally();
  const removed = createPathTally();
  const written = {
    changed: createFolderTally(1),
    added: createFolderTally(1),
    removed: createFolderTally(1),
  };
  return {
    add(change: ChangeType, keys: Buffer, start: number, end: number): void {
      changedPaths.add(change, keys, start, end);
      if (change === "removed") removed.add(change, keys, start, end);
      written[change].add(keys.subarray(start, end));
    },
    summarize: (): Omit<ChangeSummary, "kinds"> => ({
      mostlyIn: changedPaths.listMostChangedPaths(3, 0.8),
      removedFrom: removed.listMostChangedPaths(20, 1),
      writes: {
        changed: groupFoldersByCount(written.changed.listBusiestFirst()),
        added: groupFoldersByCount(written.added.listBusiestFirst()),
        removed: groupFoldersByCount(written.removed.listBusiestFirst()),
      },
    }),
  };
}

/**
 * Finds the changes between two snapshots of a datacenter from the indexes of their contents, without reading an
 * archive.
 * @param before null: `after` is the first snapshot, and only its records are counted
 * @throws ContentsIndexError if an index is damaged: create it again from the archive
 */
export async function summarizeChanges(
  before: ContentsIndex | null,
  after: ContentsIndex,
  basis: KeyChangeBasis = "values",
): Promise<ChangeSummary> {
  const keyChanges = createKeyChangeTally();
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
