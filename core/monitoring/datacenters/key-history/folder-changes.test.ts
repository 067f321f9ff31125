import { expect, it } from "vitest";
import type { CountedChange } from "#core/inspect/changes/index.ts";
import { selectFolderChanges } from "./folder-changes.ts";

const createChange = (scope: CountedChange["scope"], name: string): CountedChange => ({
  kind: "kv",
  change: "changed",
  count: 2,
  scope,
  name: Buffer.from(name).toString("latin1"),
});
const changes = [
  createChange("folder", "shop/"),
  createChange("prefix", "shop/cart/"),
  createChange("key", "shop/db/pool"),
  createChange("prefix", "büro/mail/"),
];

it.each([
  ["shop/", [0, 1, 2]],
  ["shop/cart/", [1]],
  ["shop/db/", [2]],
  ["büro/", [3]],
  ["billing/", []],
  // The summary doesn't say how many of these keys start with the text.
  ["shop/cart/eu/", []],
  ["shop/c", []],
])("only counts changes that are certain to be in %s", (searched, positions) => {
  expect(selectFolderChanges(changes, searched)).toEqual(positions.map((position) => changes[position]));
});

it("counts nothing if some keys have no folder in the summary", () => {
  expect(selectFolderChanges([...changes, createChange("unnamed", "")], "shop/")).toEqual([]);
});
