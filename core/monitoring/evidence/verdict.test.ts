import { expect, it } from "vitest";
import { missedObjective } from "./verdict.ts";

it.each([
  ["a daily snapshot that is a minute late", 1_440, 1_441, false],
  ["a day of 25 hours", 1_440, 1_501, false],
  ["a gap beyond the margin", 1_440, 1_531, true],
  ["a missed hourly run", 60, 120, true],
])("the report judges %s as the alert does", (_, objectiveMinutes, longestGapMinutes, isMissed) => {
  const datacenter = { objectiveMinutes, snapshots: { longestGapMinutes } };
  expect(missedObjective(datacenter as Parameters<typeof missedObjective>[0])).toBe(isMissed);
});
