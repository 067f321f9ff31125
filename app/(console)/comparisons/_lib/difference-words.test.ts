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
