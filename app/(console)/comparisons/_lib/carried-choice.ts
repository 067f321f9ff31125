// What is left of a selection in the next comparison.
import type { DifferenceGroup } from "#core/restore/differences/contract.ts";
import { createItemBitmap, hasItem } from "#core/restore/differences/names.ts";
import { type DifferenceChoice, listGroupItemIds } from "./difference-choice.ts";
import { type DeselectionMark, hashEnclosingGroups } from "./saved-choice.ts";

/** The marks for the next list. They stay, because a row that no longer differs can differ again later. */
export const carryMarks = (marks: readonly DeselectionMark[]): DeselectionMark[] => [
  ...new Map(marks.map(({ hashes }) => [hashes[0], { groupId: null, hashes }])).values(),
];

/** The preselected groups that may have a row which the user has deselected in an earlier list. */
export const listMarkedGroups = (
  groups: readonly DifferenceGroup[],
  marks: readonly DeselectionMark[],
): DifferenceGroup[] =>
  groups.filter((group) => {
    const hashes = group.isPreselected ? hashEnclosingGroups(group) : [];
    return marks.some(
      (mark) => mark.hashes.includes(hashes[0] ?? -1) || hashes.includes(mark.hashes[0] ?? -1),
    );
  });

/**
 * The first selection of a new list. It never has more than the preselection, because the list can have differences that
 * the user hasn't seen. A marked group only keeps the rows that are known to have been selected.
 * @param selectedEarlier these rows, with their IDs in the new list.
 */
export function keepDeselections(
  groups: readonly DifferenceGroup[],
  marks: readonly DeselectionMark[],
  selectedEarlier: DifferenceChoice,
): DifferenceChoice {
  const markedGroups = listMarkedGroups(groups, marks);
  return createItemBitmap([
    ...listGroupItemIds(groups.filter((group) => group.isPreselected && !markedGroups.includes(group))),
    ...listGroupItemIds(markedGroups).filter((id) => hasItem(selectedEarlier, id)),
  ]);
}
