import { describe, expect, it } from "vitest";
import { joined, placesIn, stateOf } from "./effect.ts";

const row = (id: string, updatedMs = 0) => ({ id, updatedAt: new Date(updatedMs) });

describe("the state of a request", () => {
  it.each([
    ["is the same for the same rows in another order", [row("b"), row("a")], true],
    ["differs if a row was changed a millisecond later", [row("a"), row("b", 1)], false],
    ["differs if a row was replaced", [row("a"), row("c")], false],
    ["differs if a row was added", [row("a"), row("b"), row("c")], false],
    ["differs if all rows were deleted", [], false],
  ])("%s", (_, rows, isSame) => {
    expect(stateOf(rows) === stateOf([row("a"), row("b")])).toBe(isSame);
  });

  it("is never empty, like that of a request from an old version", () => {
    expect(stateOf([])).toBe("none");
  });
});

it.each([
  ["both reduce backups", "one", "other", "one and other"],
  ["only the first does", "one", null, "one"],
  ["only the second does", null, "other", "other"],
  ["neither does", null, null, null],
])("two changes are bound to both states if %s", (_, one, other, text) => {
  expect(joined({ text: one, state: "1" }, { text: other, state: "2" })).toEqual({ text, state: "1 2" });
});

it.each([
  ["a datacenter applies only to it", "dc2", ["dc2"]],
  ["a cluster applies to its known and future datacenters", null, ["dc1", "dc2", ""]],
])("a row for %s", (_, datacenter, names) => {
  const places = names.map((name) => ({ clusterId: "c-1", datacenter: name }));
  expect(placesIn("c-1", datacenter, ["dc1", "dc2", "dc1"])).toEqual(places);
});
