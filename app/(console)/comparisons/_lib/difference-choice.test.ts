import { expect, it } from "vitest";
import type { DifferenceGroup } from "#core/restore/differences/contract.ts";
import { createItemBitmap, hasItem } from "#core/restore/differences/names.ts";
import { carryMarks, keepDeselections, listMarkedGroups } from "./carried-choice.ts";
import {
  createPreselectedChoice,
  type DifferenceChoice,
  listGroupItemIds,
  toggleItems,
} from "./difference-choice.ts";
import { formatRestoreSelectionButton } from "./difference-text.ts";
import { markDeselections, parseSavedChoice } from "./saved-choice.ts";

/** Group 0 has the items 1 to 3, group 1 has 11 to 13, and so on. */
const createGroup = (id: number, overrides: Partial<DifferenceGroup> = {}): DifferenceGroup => ({
  ...{ id, action: "restore", kind: "kv", title: `folder-${id}/`, isPreselected: true },
  ...{ removed: 1, changed: 2, added: 0, items: [], itemRanges: [[10 * id + 1, 10 * id + 3]] },
  ...overrides,
});
const groups = [
  createGroup(0),
  createGroup(1),
  createGroup(2, { isPreselected: false, kind: "config-entry", title: "Config entries" }),
  createGroup(3, { isPreselected: false, action: "delete" }),
];
const listSelectedIds = (choice: DifferenceChoice) =>
  listGroupItemIds(groups).filter((id) => hasItem(choice, id));

function markAfterClick(listed: readonly DifferenceGroup[], ids: number[]) {
  const before = createPreselectedChoice(listed);
  return markDeselections([], listed, before, toggleItems(before, ids));
}

it.each([
  [[], "Restore…"],
  [[1, 2, 3], "Restore 3 keys…"],
  [[1, 13, 22], "Restore 2 keys and 1 record…"],
  [[1, 2, 3, 31, 32], "Restore 3 keys, delete 2…"],
  [[31, 32, 33], "Delete 3 keys…"],
])("the main button names the selection %j", (ids, label) => {
  expect(formatRestoreSelectionButton(createItemBitmap(ids), groups)).toBe(label);
});

it.each([
  ["a group with a deselected row keeps the rows that were selected", [2], [1, 3], [1, 3, 11, 12, 13]],
  ["such a group is empty if none of its rows is known", [2], [], [11, 12, 13]],
  ["nothing but the preselection is selected", [21, 31], [21, 31], [1, 2, 3, 11, 12, 13]],
])("after comparing again, %s", (_, clickedIds, selectedEarlier, expected) => {
  const marks = markAfterClick(groups, clickedIds);
  expect(listSelectedIds(keepDeselections(groups, marks, createItemBitmap(selectedEarlier)))).toEqual(
    expected,
  );
});

it.each([
  ["shop/cart/", "shop/cart/", true],
  ["shop/cart/", "shop/*", true],
  ["shop/*", "shop/cart/", true],
  ["shop/", "shop/*", true],
  ["shop/*", "shop/", true],
  ["shop/cart/", "shop/", false],
  ["shop/", "shop/cart/", false],
  ["shop/cart/", "Other folders", true],
  ["Other folders", "shop/cart/", true],
  ["shop/cart/", "shop/gateway/", false],
  ["shop/", "billing/", false],
  ["Keys without a folder", "shop/", false],
])("a key that was deselected in %s can be in %s of the next list: %s", (earlier, later, isMarked) => {
  const toGroup = (name: string) =>
    createGroup(0, { title: name.replace("*", ""), hasSubfolders: /\/./.test(name) });
  const marks = markAfterClick([toGroup(earlier)], [1]);
  expect(listMarkedGroups([toGroup(later)], marks)).toHaveLength(Number(isMarked));
});

it("a group only loses its mark when all its rows are selected again", () => {
  const marks = markAfterClick(groups, [1, 2]);
  const choice = createItemBitmap([3]);
  expect(markDeselections(marks, groups, choice, toggleItems(choice, [1]))).toEqual(marks);
  expect(markDeselections(marks, groups, choice, toggleItems(choice, [1, 2]))).toEqual([]);
});

it("a mark outlasts a list without the deselected row", () => {
  const marks = carryMarks(markAfterClick(groups, [2]));
  const choice = createPreselectedChoice(groups.slice(1));
  const laterMarks = markDeselections(marks, groups.slice(1), choice, toggleItems(choice, [21]));
  expect(listMarkedGroups(groups, laterMarks)).toEqual([groups[0]]);
});

it("only reads a saved selection that is whole", () => {
  const saved = {
    comparisonId: "d-1",
    listHash: 1,
    itemBitmap: "Dg",
    marks: markAfterClick(groups, [2]),
    emptiedGroupIds: [],
  };
  expect(parseSavedChoice(saved)).toEqual(saved);
  for (const stored of [null, "", [], { ...saved, marks: [7] }, { ...saved, itemBitmap: "D" }])
    expect(parseSavedChoice(stored)).toBeNull();
});
