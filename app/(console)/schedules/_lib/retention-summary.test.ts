import { expect, it } from "vitest";
import { summarizeRetention } from "./retention-summary.ts";

const noRules = { last: 0, hourly: 0, daily: 0, weekly: 0, monthly: 0, yearly: 0, leastDays: 0 };

it("names the rule with the longest period, and counts the others", () => {
  expect(summarizeRetention({ ...noRules, leastDays: 1, last: 24, monthly: 12 })).toEqual({
    longestRule: "Keeps 12 monthly",
    otherRules: "+2 rules",
    allRules: "Keeps all for 1 day, last 24, 12 monthly",
  });
  expect(summarizeRetention({ ...noRules, last: 1 })).toMatchObject({
    longestRule: "Keeps last 1",
    otherRules: null,
  });
});
