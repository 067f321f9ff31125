import { expect, it } from "vitest";
import { listNextRunTimes } from "#core/kernel/time/cron.ts";
import { noRules } from "./names.ts";
import { planRetention, type RetentionRules } from "./plan.ts";
import { simulateRetentionYear } from "./simulate.ts";
import { simulateInThread } from "./simulate-in-thread.ts";

const now = Date.parse("2026-12-19T12:30:00Z");
const year = (cron: string, rules: Partial<RetentionRules> = {}) =>
  simulateRetentionYear({ cron, timeZone: "UTC" }, { ...noRules, ...rules }, now);

it.each([
  ["*/15 * * * *", 365 * 96],
  ["32 * * * *", 365 * 24],
  ["0 4 * * *", 365],
  ["0 4 * * 1-5", 261],
  ["0 4 * * 1", 52],
  ["0 4 1 * *", 12],
  ["0 4 1 1 *", 1],
  ["*/15 * * 12 *", 31 * 96],
])("a year of %s has %i runs", (cron, runs) => {
  expect(Math.abs(year(cron).runs - runs)).toBeLessThanOrEqual(1);
});

it("runs are at their times of day, and rules keep the same ones as for real snapshots", () => {
  const { kept } = year("30 4 * * *", { last: 2, weekly: 3 });
  expect(kept.map(({ at, by }) => `${at.slice(5, 16)} ${by.join()}`)).toEqual([
    "12-19T04:30 last,weekly",
    "12-18T04:30 last",
    "12-13T04:30 weekly",
    "12-06T04:30 weekly",
  ]);
});

it("runs every minute are combined, with the same result", () => {
  const timeZone = "Asia/Kolkata";
  const rules = { ...noRules, last: 90, hourly: 30, weekly: 3, leastDays: 2, timeZone };
  const schedule = { cron: "* * * * *", timeZone };
  const { runs, keptRuns, kept } = simulateRetentionYear(schedule, rules, now);
  expect([runs, keptRuns]).toEqual([365 * 1_440, 2 * 1_440 + 2]);
  // The latest 90, and one for each other hour of two days.
  expect(kept.length).toBeLessThan(150);
  // The hourly rule reaches back 30 hours.
  const times = listNextRunTimes(schedule, new Date(now - 32 * 3_600_000), 32 * 60);
  const all = times.map((time) => ({ time: time.getTime(), id: time.toISOString() })).reverse();
  const candidates = all.map(({ id, time: takenAt }) => ({
    id,
    takenAt,
    receivedAt: takenAt,
    state: "verified" as const,
    pinned: false,
    isProven: false,
  }));
  const whole = planRetention(candidates, rules, now);
  expect(kept.filter(({ by }) => by.includes("hourly")).map(({ at }) => at)).toEqual(
    candidates.filter(({ id }) => whole.get(id)?.some(({ by }) => by === "hourly")).map(({ id }) => id),
  );
});

it("for past days kept only by the minimum age, the latest group is shown and all are counted", () => {
  const { runs, keptRuns, kept } = year("*/15 * * * *", { daily: 2, leastDays: 90 });
  expect([runs, keptRuns]).toEqual([365 * 96, 90 * 96]);
  expect(kept.length).toBeLessThan(90 + 3 * 24);
});

it("rules that keep thousands of snapshots are planned in a thread, with the same result", async () => {
  const year = [{ cron: "32 * * * *", timeZone: "UTC" }, { ...noRules, hourly: 9_999 }, now] as const;
  let turns = 0;
  const timer = setInterval(() => (turns += 1), 1);
  const simulated = await simulateInThread(...year);
  clearInterval(timer);
  expect(turns).toBeGreaterThan(2);
  expect(simulated).toEqual(simulateRetentionYear(...year));
});
