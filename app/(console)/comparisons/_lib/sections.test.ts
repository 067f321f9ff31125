import { expect, it } from "vitest";
import type { DifferenceGroup, OutlineFolder } from "#core/restore/differences/contract.ts";
import { toDifferenceSections, toGroupSections, toUndoSections } from "./sections.ts";

const createGroup = (kind: DifferenceGroup["kind"], isPreselected: boolean): DifferenceGroup => ({
  ...{ id: 0, action: "restore", title: "", removed: 0, changed: 1, added: 0, items: [], itemRanges: [] },
  kind,
  isPreselected,
});

it("rewritten and added keys are outside the first section, whose checkbox selects all of its rows", () => {
  const groups: DifferenceGroup[] = [
    { ...createGroup("kv", false), id: 0 },
    { ...createGroup("kv", false), id: 1, fate: "rewritten" },
    { ...createGroup("kv", false), id: 2, action: "delete" },
    { ...createGroup("kv", false), id: 3, action: "delete", fate: "rewritten" },
  ];
  const sections = toGroupSections(groups, { changedIn: "s-2" }, "the 00:57 change");
  expect(sections.map((section) => [section.title, section.groups.map(({ id }) => id)])).toEqual([
    ["Deleted or changed", [0]],
    ["Written again since the 00:57 change", [1]],
    ["Added since the snapshot", [2]],
    ["Added, and written again since", [3]],
  ]);
});

const createFolder = (title: string, columns: Partial<OutlineFolder>): OutlineFolder => ({
  ...{ id: title, section: "offered", kind: "kv", title, size: 1, count: 1, itemIds: [], rows: [] },
  changes: { removed: 0, changed: 1, added: 0, touched: 0 },
  ...columns,
});

/** One group and its folder for each title. */
function createList(columnsByTitle: Record<string, Partial<DifferenceGroup>>) {
  const groups = Object.entries(columnsByTitle).map(([title, columns], id) => ({
    ...createGroup("kv", false),
    id,
    title,
    ...columns,
  }));
  return { groups, folders: groups.map(({ id, title }) => createFolder(title, { groupId: id })) };
}

it("an undo has each folder in one section, with the change's own first, and folds only the others", () => {
  const { groups, folders } = createList({
    "later/": {},
    "later-added/": { action: "delete" },
    "hotfix/": { relation: "own", fate: "rewritten" },
    "added-hotfix/": { relation: "own", fate: "rewritten", action: "delete" },
    "added/": { relation: "own", action: "delete" },
    "changed/": { relation: "own" },
    "jobs/": { relation: "background", action: "delete" },
    "beats/": { relation: "background", fate: "rewritten" },
  });
  folders.push(
    createFolder("locks/", { section: "leftOut" }),
    createFolder("vault/", { section: "leftOut", relation: "own" }),
  );
  const sections = toUndoSections(folders, groups);
  expect(
    sections.map((section) => `${section.title}: ${section.folders.map(({ title }) => title).join(" ")}`),
  ).toEqual([
    "Changed or deleted: changed/",
    "Added: added/",
    "Written again since: hotfix/ added-hotfix/",
    "Can't be restored here: vault/",
    "Background writes: jobs/",
    "Background, and written again since: beats/",
    "Other differences: later/ later-added/ locks/",
  ]);
  expect(sections.filter(({ isFoldable }) => isFoldable)).toEqual(sections.slice(-3));
});

it("without the change's snapshots, its folders come first in the usual sections", () => {
  const { groups, folders } = createList({ "billing/": {}, "shop/": { relation: "folder" } });
  expect(toDifferenceSections(folders, toGroupSections(groups, { changedIn: "s-2" }, ""))).toMatchObject([
    { title: "Deleted or changed", folders: [{ title: "shop/" }, { title: "billing/" }] },
  ]);
});
