// What a tab remembers of a selection, so that a deselected row stays so after a reload and in the next comparison.
// It has numbers, IDs and hashes, but no names of keys or folders.
import { isRecord } from "#core/kernel/collections/is-record.ts";
import type { DifferenceGroup } from "#core/restore/differences/contract.ts";
import { getTopFolder, otherFoldersTitle } from "#core/restore/differences/names.ts";
import { countSelectedDifferences, type DifferenceChoice } from "./difference-choice.ts";

/**
 * A group in which the user has deselected a row. `groupId` is null if that was in an earlier list. `hashes` stand for
 * the group itself, and then for those that another list can put its keys in.
 */
export type DeselectionMark = { groupId: number | null; hashes: readonly number[] };

export type SavedChoice = {
  comparisonId: string;
  /** The hash of the list. In any other list, the same IDs stand for other rows. */
  listHash: number;
  itemBitmap: string;
  marks: readonly DeselectionMark[];
  /** The groups that started empty, because it is unknown which of their rows were deselected. */
  emptiedGroupIds: readonly number[];
};

/** FNV-1a. A page without HTTPS has no `crypto.subtle`. */
export function hashValues(...values: unknown[]): number {
  const text = JSON.stringify(values);
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at += 1) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash >>> 0;
}

/** null if nothing was saved, or something else. */
export function parseSavedChoice(stored: unknown): SavedChoice | null {
  if (!isRecord(stored)) return null;
  const { comparisonId, listHash, itemBitmap, marks, emptiedGroupIds } = stored;
  if (typeof comparisonId !== "string" || typeof listHash !== "number" || typeof itemBitmap !== "string")
    return null;
  if (!/^[\w-]*$/.test(itemBitmap) || itemBitmap.length % 4 === 1) return null;
  if (!Array.isArray(marks) || !Array.isArray(emptiedGroupIds)) return null;
  if (!marks.every((mark) => isRecord(mark) && Array.isArray(mark.hashes))) return null;
  return { comparisonId, listHash, itemBitmap, marks, emptiedGroupIds };
}

/** The keys of `shop/cart/` move to `shop/` if that has many subfolders, and to "Other folders" if there are many top folders. */
export function hashEnclosingGroups({ kind, title, hasSubfolders }: DifferenceGroup): number[] {
  if (kind !== "kv") return [hashValues(kind, title)];
  const top = getTopFolder(title);
  const titles = [
    ...(title === top && hasSubfolders ? [] : [title]),
    ...(top === "" ? [] : [`${top}*`]),
    otherFoldersTitle,
  ];
  return titles.map((enclosingTitle) => hashValues(enclosingTitle));
}

/** The marks after a click. A group loses its mark when all its rows are selected again. */
export function markDeselections(
  marks: readonly DeselectionMark[],
  groups: readonly DifferenceGroup[],
  before: DifferenceChoice,
  after: DifferenceChoice,
): DeselectionMark[] {
  const markedIds = new Set(marks.map(({ groupId }) => groupId));
  const markedGroups = groups.filter((group) => {
    const selectedCount = countSelectedDifferences(after, [group]);
    return markedIds.has(group.id)
      ? selectedCount < group.removed + group.changed + group.added
      : selectedCount < countSelectedDifferences(before, [group]);
  });
  return [
    ...marks.filter(({ groupId }) => groupId === null),
    ...markedGroups.map((group) => ({ groupId: group.id, hashes: hashEnclosingGroups(group) })),
  ];
}
