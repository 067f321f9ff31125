import { expect, it } from "vitest";
import { checkSnapshotAge } from "./archive-state-checks.ts";

const none = { comesBack: 0, reverts: 0, disappears: 0 };
const since = { ageMs: 44 * 60_000, snapshotIndex: 10, liveIndex: 20, isSameHistory: true };

it.each([
  [none, "pass"],
  [{ ...none, comesBack: 604 }, "pass"],
  [{ ...none, comesBack: 604, reverts: 1 }, "warning"],
  [{ ...none, disappears: 1 }, "warning"],
  [null, "warning"],
])("the age of a snapshot with the impact %j is a %s", (changes, result) => {
  expect(checkSnapshotAge({ ...since, changes }).result).toBe(result);
});

it("counts raft entries only within one cluster", () => {
  const changes = { ...none, disappears: 1 };
  expect(checkSnapshotAge({ ...since, changes }).detail).toMatch(/^10 raft entries/);
  expect(checkSnapshotAge({ ...since, changes, isSameHistory: false }).detail).not.toContain("raft");
});
