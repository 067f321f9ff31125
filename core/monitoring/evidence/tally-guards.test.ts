import { expect, it } from "vitest";
import { addDeletion, createTallies } from "./tallies.ts";

const newTally = () => createTallies().findOrCreate("c", "dc1") ?? expect.unreachable();

it.each([
  ["cluster", null, "dc1"],
  ["datacenter", "c", null],
])("an upload without a %s counts for no datacenter", (_, clusterId, datacenter) => {
  expect(createTallies().findOrCreate(clusterId, datacenter)).toBeNull();
});

it("a deletion counts only for the user who made it", () => {
  const { deleted } = newTally();
  addDeletion(deleted, "ada", "s-1");
  addDeletion(deleted, "grace", "s-2");
  expect(deleted).toEqual([
    { byName: "ada", count: 1, newest: ["s-1"] },
    { byName: "grace", count: 1, newest: ["s-2"] },
  ]);
});
