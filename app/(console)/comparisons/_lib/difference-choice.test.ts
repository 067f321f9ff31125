import { expect, it } from "vitest";
import type { DifferenceGroup } from "#core/restore/differences/contract.ts";
import { createItemBitmap } from "#core/restore/differences/names.ts";
import { countChosenItems } from "./difference-choice.ts";
import { formatRestoreSelectionButton } from "./difference-text.ts";
import { parseSavedChoice } from "./saved-choice.ts";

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

it.each([
  [[], "Restore…"],
  [[1, 2, 3], "Restore 3 keys…"],
  [[1, 13, 22], "Restore 2 keys and 1 record…"],
  [[1, 2, 3, 31, 32], "Restore 3 keys, delete 2…"],
  [[31, 32, 33], "Delete 3 keys…"],
])("the main button names the selection %j", (ids, label) => {
  expect(formatRestoreSelectionButton(createItemBitmap(ids), groups)).toBe(label);
});

it.each([[[]], [[1]], [[7, 8, 15, 1_000]]])("the selection %j is counted without its list", (ids) => {
  expect(countChosenItems(createItemBitmap(ids))).toBe(ids.length);
});

it("only reads a saved selection that is whole", () => {
  const dropped = { count: 2, reason: "changed" };
  const saved = { comparisonId: "d-1", listHash: 1, itemBitmap: "Dg", targetHash: 7, dropped };
  expect(parseSavedChoice(saved)).toEqual(saved);
  expect(parseSavedChoice({ ...saved, dropped: { ...dropped, reason: "other" } })?.dropped).toBeNull();
  for (const stored of [null, "", [], { ...saved, listHash: "1" }, { ...saved, itemBitmap: "D" }])
    expect(parseSavedChoice(stored)).toBeNull();
});
