import { expect, it } from "vitest";
import type { DifferenceGroup } from "#core/restore/differences/contract.ts";
import { toGroupSections } from "./sections.ts";

const createGroup = (kind: DifferenceGroup["kind"], isPreselected: boolean): DifferenceGroup => ({
  ...{ id: 0, action: "restore", title: "", removed: 0, changed: 1, added: 0, items: [], itemRanges: [] },
  kind,
  isPreselected,
});

it.each([
  [{ changedIn: "s-2" }, true, true],
  [{ changedIn: "s-2" }, false, false],
  [{}, true, false],
])(
  "the focus %j with a preselection (%s) warns of other teams' writes: %s",
  (focus, isPreselected, warns) => {
    const [first] = toGroupSections([createGroup("config-entry", isPreselected)], focus, "");
    expect(first?.hint.includes("other teams")).toBe(warns);
  },
);

it.each([
  ["", [createGroup("kv", false)], /^No keys are preselected/],
  [
    "kind:config-entry",
    [createGroup("config-entry", true), createGroup("kv", false)],
    /other teams.*other keys/,
  ],
  ["prefix:YS8", [createGroup("kv", true), createGroup("kv", false)], /other teams.*other keys/],
  ["prefix:YS8", [createGroup("kv", false)], /^Nothing is preselected/],
  ["prefix:YS8", [createGroup("kv", true)], /other teams' writes.$/],
])("the list of a change within %j says which keys aren't preselected (%#)", (within, groups, hint) => {
  expect(toGroupSections(groups, { within, changedIn: "s-2" }, "")[0]?.hint).toMatch(hint);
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
