import { expect, it } from "vitest";
import type { RunRow } from "./store.ts";
import { addDeletion, addRun, createTallies, type DatacenterTally } from "./tallies.ts";

const newTally = () => createTallies().findOrCreate("c", "dc1") ?? expect.unreachable();
const at = (minute: number) => new Date(Date.UTC(2026, 2, 1, 3, minute)).toISOString();

it.each<[RunRow[3], number, number, Partial<DatacenterTally["runs"]>]>([
  ["verified", 1, 15, { done: 1 }],
  ["verified", 1, 16, { done: 1, late: 1 }],
  ["verified", 2, 15, { done: 1, late: 1 }],
  ["stale", 1, 15, { stale: 1 }],
  ["retrying", 1, 15, { failed: 1 }],
  ["running", 1, 15, {}],
])("a run that is %s in attempt %i after %i minutes counts as %j", (state, attempts, minutes, counts) => {
  const tally = newTally();
  addRun(tally, ["c", "dc1", "prod", state, attempts, 1, null, at(0), at(minutes), false]);
  expect(tally.runs).toEqual({ ...newTally().runs, due: 1, ...counts });
});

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
