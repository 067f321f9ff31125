import fc from "fast-check";
import { expect, it } from "vitest";
import type { DifferenceGroup } from "#core/restore/differences/contract.ts";
import { resolveDifferenceSelection } from "#core/restore/differences/select.ts";
import {
  countSelectedDifferences,
  countVisibleSelectedDifferences,
  createPreselectedChoice,
  type DifferenceChoice,
  keepDeselections,
  toggleFolders,
  toggleItem,
  toSelection,
} from "./difference-choice.ts";
import { formatRestoreSelectionButton } from "./difference-text.ts";

/** Each group has three differences. Its list may name fewer. */
const listItemIds = ({ id }: Pick<DifferenceGroup, "id">): number[] => [1, 2, 3].map((n) => 10 * id + n);
const group = (id: number, named: number, overrides: Partial<DifferenceGroup> = {}): DifferenceGroup => ({
  id,
  action: "restore",
  kind: "kv",
  title: `folder-${id}/`,
  isPreselected: false,
  removed: 1,
  changed: 2,
  added: 0,
  items: listItemIds({ id })
    .slice(0, named)
    .map((item) => ({ id: item, label: "" })),
  ...overrides,
});
const groups = [
  group(0, 2, { isPreselected: true }),
  group(1, 3),
  group(2, 1),
  group(3, 3, { action: "delete", removed: 0, changed: 0, added: 3 }),
];

/** A group as the page shows it, if the filter matches these of its differences. */
const toShown = ({ id, items }: DifferenceGroup, matching = listItemIds({ id })) => ({
  groupId: id,
  size: 3,
  count: matching.length,
  itemIds: items.map((item) => item.id).filter((itemId) => matching.includes(itemId)),
});
const toggleGroups = (choice: DifferenceChoice, toggled: readonly DifferenceGroup[]) =>
  toggleFolders(
    choice,
    toggled.map((toggledGroup) => toShown(toggledGroup)),
    groups,
  );

/** What the server plans for a choice. */
function listPlannedIds(choice: DifferenceChoice): number[] {
  const { isSelected } = resolveDifferenceSelection(
    { groups, leftOut: [] },
    toSelection(choice, groups),
    true,
  );
  return groups.flatMap((plannedGroup) =>
    listItemIds(plannedGroup).filter((id) => isSelected(plannedGroup.id, id)),
  );
}

it("starts with the preselected differences", () => {
  expect(listPlannedIds(createPreselectedChoice(groups))).toEqual([1, 2, 3]);
});

it("plans nothing for an empty choice, although the API's default is everything", () => {
  expect(listPlannedIds(createPreselectedChoice([]))).toEqual([]);
});

it("doesn't name a group whose items are all cleared, because its type could need an approval", () => {
  const toggledChoice = toggleGroups(createPreselectedChoice([]), groups.slice(3));
  expect(toSelection([31, 32, 33].reduce(toggleItem, toggledChoice), groups)).toEqual({
    groups: [],
    items: [],
    except: [],
  });
});

it("plans and counts exactly what is ticked, after any clicks", () => {
  const item = fc.constantFrom(...groups.flatMap(({ items }) => items.map(({ id }) => id)));
  fc.assert(
    fc.property(fc.array(fc.oneof(item, fc.subarray(groups, { minLength: 1 }))), (clicks) => {
      let choice = createPreselectedChoice(groups);
      let ticked = [1, 2, 3];
      for (const click of clicks) {
        choice = typeof click === "number" ? toggleItem(choice, click) : toggleGroups(choice, click);
        const ids = typeof click === "number" ? [click] : click.flatMap(listItemIds);
        const otherIds = ticked.filter((id) => !ids.includes(id));
        ticked = otherIds.length + ids.length === ticked.length ? otherIds : [...otherIds, ...ids];
      }
      expect(listPlannedIds(choice)).toEqual(ticked.toSorted((a, b) => a - b));
      expect(countSelectedDifferences(choice, groups)).toBe(ticked.length);
    }),
  );
});

it.each([
  ["selects only the matching rows", 1, [12], [1, 2, 3, 12]],
  ["clears only the matching rows", 0, [1], [2, 3]],
  ["takes the whole group if a matching row has no checkbox", 2, [23], [1, 2, 3, 21, 22, 23]],
])("the checkbox of a filtered folder %s", (_, groupId, matching, expected) => {
  const shown = groups.filter(({ id }) => id === groupId).map((filtered) => toShown(filtered, matching));
  const choice = toggleFolders(createPreselectedChoice(groups), shown, groups);
  expect(listPlannedIds(choice)).toEqual(expected);
  expect(countVisibleSelectedDifferences(choice, shown)).toBe(
    matching.filter((id) => expected.includes(id)).length,
  );
});

it.each([
  [[], "Restore…"],
  [[0], "Restore 3 keys…"],
  [[0, 4], "Restore 3 keys and 3 records…"],
  [[0, 3], "Restore 3 keys, delete 3…"],
  [[3], "Delete 3 keys…"],
])("the main button names the selection %j", (groupIds, label) => {
  const choice = { groups: new Set(groupIds), exceptions: new Set<number>() };
  expect(formatRestoreSelectionButton(choice, [...groups, group(4, 3, { kind: "config-entry" })])).toBe(
    label,
  );
});

const createFolder = (id: number, labels: string): DifferenceGroup =>
  group(id, 0, {
    title: "shop/",
    isPreselected: true,
    items: [...labels].map((label, position) => ({ id: 10 * id + position, label })),
  });

it.each([
  [
    "a deselected key stays deselected under its new ID",
    [0],
    [1],
    "cab",
    { groups: [1], except: [12], items: [] },
  ],
  [
    "a deselected folder only keeps its selected key",
    [],
    [1],
    "cab",
    { groups: [], except: [], items: [12] },
  ],
  [
    "a deselected key that no longer differs changes nothing",
    [0],
    [1],
    "acd",
    { groups: [1], except: [], items: [] },
  ],
  [
    "a folder isn't selected if the key may have lost its checkbox",
    [0],
    [1],
    "ac",
    { groups: [], except: [], items: [] },
  ],
])("after comparing again, %s", (_, chosenGroups, exceptions, labels, expected) => {
  const choice = { groups: new Set(chosenGroups), exceptions: new Set(exceptions) };
  const newGroups = [group(0, 3), createFolder(1, labels)];
  const keptChoice = keepDeselections(newGroups, { groups: [createFolder(0, "abc")], choice });
  expect(toSelection(keptChoice, newGroups)).toEqual(expected);
});
