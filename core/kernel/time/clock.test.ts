import { expect, it } from "vitest";
import { isPlannedTimeDue } from "./clock.ts";

it.each([
  [null, true],
  [-1, true],
  [0, true],
  [1, false],
  [60, false],
  [61, true],
])("a time %s minutes ahead is due: %s, if the longest plausible wait is an hour", (minutes, has) => {
  const now = new Date("2027-03-01T12:00Z");
  const at = minutes === null ? null : new Date(now.getTime() + minutes * 60_000);
  expect(isPlannedTimeDue(at, now, 3_600_000)).toBe(has);
});
