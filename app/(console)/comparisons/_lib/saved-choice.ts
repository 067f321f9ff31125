// What a tab remembers of a selection, so that a deselected row stays so after a reload and in the next comparison.
// It has numbers, IDs and hashes, but no names of keys or folders.
import { isRecord } from "#core/kernel/collections/is-record.ts";
import type { DifferenceGroup } from "#core/restore/differences/contract.ts";
import {
  createItemBitmap,
  getTopFolder,
  hasItem,
  otherFoldersTitle,
} from "#core/restore/differences/names.ts";
import { countSelectedDifferences, type DifferenceChoice, listGroupItemIds } from "./difference-choice.ts";

export type SavedChoice = {
  comparisonId: string;
  /** The hash of the list. In any other list, the same IDs stand for other rows. */
  listHash: number;
  itemBitmap: string;
  /** Hashes for the folders and record types in which the user has deselected a row, also in earlier lists. */
  marks: readonly number[];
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
  return { comparisonId, listHash, itemBitmap, marks, emptiedGroupIds };
}

/**
 * A group, and the groups that another list can put its keys in. `shop/cart/` becomes a part of `shop/` if that has many
 * subfolders, and a part of "Other folders" if there are many top folders.
 */
const listEnclosingTitles = ({ kind, title }: DifferenceGroup): string[] =>
  kind === "kv" ? [title, getTopFolder(title) || title, otherFoldersTitle] : [title];

/** Adds the marks for the groups in which a click has deselected rows. */
export function markDeselections(
  marks: readonly number[],
  groups: readonly DifferenceGroup[],
  before: DifferenceChoice,
  after: DifferenceChoice,
): number[] {
  const addedMarks = groups
    .filter((group) => countSelectedDifferences(after, [group]) < countSelectedDifferences(before, [group]))
    .flatMap((group) => [
      hashValues("at", group.title),
      ...listEnclosingTitles(group).map((title) => hashValues("in", title)),
    ]);
  return [...new Set([...marks, ...addedMarks])];
}

/** The preselected groups that may have a row which the user has deselected in an earlier list. */
export const listMarkedGroups = (
  groups: readonly DifferenceGroup[],
  marks: readonly number[],
): DifferenceGroup[] =>
  groups.filter(
    (group) =>
      group.isPreselected &&
      (marks.includes(hashValues("in", group.title)) ||
        listEnclosingTitles(group).some((title) => marks.includes(hashValues("at", title)))),
  );

/**
 * The first selection of a new list. It never has more than the preselection, because the list can have differences that
 * the user hasn't seen. A marked group only keeps the rows that are known to have been selected.
 * @param selectedEarlier these rows, with their IDs in the new list.
 */
export function keepDeselections(
  groups: readonly DifferenceGroup[],
  marks: readonly number[],
  selectedEarlier: DifferenceChoice,
): DifferenceChoice {
  const markedGroups = listMarkedGroups(groups, marks);
  return createItemBitmap([
    ...listGroupItemIds(groups.filter((group) => group.isPreselected && !markedGroups.includes(group))),
    ...listGroupItemIds(markedGroups).filter((id) => hasItem(selectedEarlier, id)),
  ]);
}
