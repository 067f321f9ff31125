import { expect, it } from "vitest";
import type { DifferenceGroup } from "#core/restore/differences/contract.ts";
import { reviewWords, toSections } from "./difference-words.ts";

it.each([
  [{ changedIn: "s-2" }, true, true],
  [{ changedIn: "s-2" }, false, false],
  [{}, true, false],
])(
  "the focus %j with a preselection (%s) warns of other teams' writes: %s",
  (focus, isPreselected, warns) => {
    expect(reviewWords([{ isPreselected }], focus).includes("other teams")).toBe(warns);
  },
);

const group = (kind: DifferenceGroup["kind"], isPreselected: boolean): DifferenceGroup => ({
  ...{ id: 0, action: "restore", title: "", removed: 0, changed: 1, added: 0, items: [] },
  kind,
  isPreselected,
});

it.each([
  ["", [group("kv", false)], /^No keys are selected/],
  ["kind:config-entry", [group("config-entry", true), group("kv", false)], /^No keys are selected/],
  ["prefix:YS8", [group("kv", true), group("kv", false)], /^Keys outside this change's folders/],
  ["prefix:YS8", [group("kv", false)], /^Nothing is preselected/],
  ["prefix:YS8", [group("kv", true)], /^$/],
])("the list of a change within %j says which keys aren't selected (%#)", (within, groups, hint) => {
  expect(toSections(groups, { within, changedIn: "s-2" }).hint).toMatch(hint);
});

it("what was written again is outside the sections that select everything", () => {
  const groups: DifferenceGroup[] = [
    { ...group("kv", false), id: 0 },
    { ...group("kv", false), id: 1, fate: "rewritten" },
    { ...group("kv", false), id: 2, action: "delete" },
    { ...group("kv", false), id: 3, action: "delete", fate: "rewritten" },
  ];
  const idsIn = (start: string) =>
    toSections(groups, { changedIn: "s-2" })
      .sections.find(({ title }) => title.startsWith(start))
      ?.groups.map(({ id }) => id);
  const starts = ["Select everything", "Written again", "Delete everything", "Added, and written again"];
  expect(starts.map(idsIn)).toEqual([[0], [1], [2], [3]]);
  expect(toSections(groups.slice(1), { changedIn: "s-2" }).hint).toMatch(/^Nothing is preselected/);
});
