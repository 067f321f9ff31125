import { expect, it } from "vitest";
import { computeRpoMinutes } from "./rpo.ts";

const now = new Date("2026-03-01T00:00:00Z");
const following = { objectiveMinutes: 360, objectiveFollows: true };
const daily = { cron: "0 4 * * *", timeZone: "Europe/Berlin", enabled: true };

it.each([
  ["*/15 * * * *", 1.25],
  ["@hourly", 2],
  ["0 4 * * *", 25],
  ["0 9-17 * * MON-FRI", 65],
  ["0 4 * * 1", 169],
  ["@monthly", 745],
])("an RPO that follows the schedule %s is %d hours", (cron, hours) => {
  expect(computeRpoMinutes(following, { ...daily, cron }, now)).toBe(hours * 60);
});

it.each([
  ["the RPO is fixed", { ...following, objectiveFollows: false }, daily],
  ["there is no schedule", following, null],
  ["the schedule is disabled", following, { ...daily, enabled: false }],
])("the stored number applies if %s", (_, cluster, schedule) => {
  expect(computeRpoMinutes(cluster, schedule, now)).toBe(360);
});
