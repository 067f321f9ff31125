import { expect, it } from "vitest";
import { ageLine } from "./archive-lines.ts";

const none = { comesBack: 0, reverts: 0, disappears: 0 };

it.each([
  [none, "pass"],
  [{ ...none, comesBack: 604 }, "pass"],
  [{ ...none, comesBack: 604, reverts: 1 }, "warning"],
  [{ ...none, disappears: 1 }, "warning"],
  [null, "warning"],
])("the age of a snapshot with the impact %j is a %s", (changes, result) => {
  expect(ageLine({ ageMs: 44 * 60_000, snapshotIndex: 10, liveIndex: 20, changes }).result).toBe(result);
});
