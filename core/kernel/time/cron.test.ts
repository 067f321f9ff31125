import { describe, expect, it } from "vitest";
import {
  assertCronSchedule,
  assertUnambiguousZone,
  countRunsBetween,
  describeCron,
  findLatestDueTime,
  findNextRunTime,
  listNextRunTimes,
  measureYearlyRuns,
} from "./cron.ts";
import { dayMs } from "./durations.ts";

const at = (text: string) => new Date(text);
const utc = (cron: string) => ({ cron, timeZone: "UTC" });

describe("the latest due time", () => {
  it.each([
    ["0 4 * * 1", "2026-11-23T03:59:59.999Z", "2026-11-16T04:00:00.000Z"],
    ["0 4 * * 1", "2026-11-23T04:00:00.000Z", "2026-11-23T04:00:00.000Z"],
    ["0 4 * * 1", "2026-11-23T04:00:00.001Z", "2026-11-23T04:00:00.000Z"],
    ["*/15 * * * *", "2026-11-23T04:29:59.999Z", "2026-11-23T04:15:00.000Z"],
    // Around a change of daylight saving time, no hour may run twice or not at all.
    ["30 2 * * *", "2026-03-29T02:30:00.000Z", "2026-03-29T02:30:00.000Z"],
    ["30 1 * * *", "2026-10-25T12:00:00.000Z", "2026-10-25T01:30:00.000Z"],
    ["0 0 29 2 *", "2027-06-01T00:00:00.000Z", "2024-02-29T00:00:00.000Z"],
  ])("of %s at %s is %s", (cron, now, due) => {
    expect(findLatestDueTime(utc(cron), at(now))?.toISOString()).toBe(due);
  });
});

it("the next time is after now, in UTC", () => {
  expect(findNextRunTime(utc("0 4 * * 1"), at("2026-11-23T04:00:00.000Z"))?.toISOString()).toBe(
    "2026-11-30T04:00:00.000Z",
  );
});

it.each([
  "",
  "* * * *",
  "* * * * * *",
  "@reboot",
  "0/0 * * * *",
  "0 25 * * *",
  "60 * * * *",
  "a b c d e",
  "0 0 31 2 *",
  "0 4 * * 1 2026",
])("%j is refused, with the field and a sentence", (cron) => {
  expect(() => assertCronSchedule(utc(cron), at("2026-11-23T04:00:00.000Z"))).toThrow(
    expect.objectContaining({
      code: "invalid_input",
      field: "cron",
      userMessage: expect.stringMatching(/\.$/),
    }),
  );
});

it.each([
  ["@hourly", "0 * * * *"],
  ["@DAILY", "0 0 * * *"],
  ["@weekly", "0 0 * * 0"],
  ["0/15 * * * *", "*/15 * * * *"],
  ["5/20,59/5 1/12 * * *", "5,25,45,59 1,13 * * *"],
  ["0 0 2/10 1/6 *", "0 0 2,12,22 1,7 *"],
  ["0\t4\t*  * 1", "0 4 * * 1"],
])("%j runs like %s", (cron, plain) => {
  const now = at("2026-11-23T04:00:00Z");
  expect(listNextRunTimes(utc(cron), now, 12)).toEqual(listNextRunTimes(utc(plain), now, 12));
  expect(measureYearlyRuns(utc(cron), now)).toEqual(measureYearlyRuns(utc(plain), now));
  expect(describeCron(cron)).not.toMatch(/error/i);
});

it("an ambiguous zone is refused, but a stored schedule keeps it and runs", () => {
  for (const name of ["BST", "ist", "CST"])
    expect(() => assertUnambiguousZone(name, "UTC")).toThrow("can mean several time zones");
  for (const name of ["UTC", "CET", "EST", "MST", "Europe/London"]) assertUnambiguousZone(name, undefined);
  assertUnambiguousZone("BST", "BST");
  expect(findNextRunTime({ cron: "@daily", timeZone: "BST" }, at("2026-11-23T04:00Z"))).toEqual(
    at("2026-11-23T18:00Z"),
  );
});

it("an unknown time zone is refused with the field's name", () => {
  expect(() =>
    assertCronSchedule({ cron: "0 4 * * *", timeZone: "Berlin" }, at("2026-11-23T04:00:00Z")),
  ).toThrow(expect.objectContaining({ field: "timeZone" }));
});

describe("over both changes of summer time", () => {
  const berlin = (cron: string) => ({ cron, timeZone: "Europe/Berlin" });
  const times = (cron: string, after: string, count: number) =>
    listNextRunTimes(berlin(cron), at(after), count).map((time) => time.toISOString().slice(5, 16));

  it("a daily time that doesn't exist, or comes twice, happens once", () => {
    expect(times("30 2 * * *", "2026-03-27T12:00Z", 3)).toEqual([
      "03-28T01:30",
      "03-29T01:00",
      "03-30T00:30",
    ]);
    expect(times("30 2 * * *", "2026-10-23T12:00Z", 3)).toEqual([
      "10-24T00:30",
      "10-25T00:30",
      "10-26T01:30",
    ]);
  });

  it.each([
    ["0 2,14 * * *", "03-28T01:00 03-28T12:00 03-29T00:00", "10-31T00:00 10-31T13:00 11-01T01:00"],
    ["0 */2 * * *", "03-27T23:00 03-28T01:00 03-28T02:00", "10-30T22:00 10-31T00:00 10-31T03:00"],
    ["*/30 2 * * *", "03-28T01:00 03-29T00:00 03-29T00:30", "10-31T00:00 10-31T00:30 11-01T01:00"],
    ["5 0-22/2 * * *", "03-27T23:05 03-28T01:00 03-28T02:05", "10-30T22:05 10-31T00:05 10-31T03:05"],
  ])("%s skips no time and repeats none, in any notation", (cron, spring, autumn) => {
    expect(times(cron, "2027-03-27T22:30Z", 3).join(" ")).toBe(spring);
    expect(times(cron, "2027-10-30T21:30Z", 3).join(" ")).toBe(autumn);
  });

  it.each(["*", "*/1", "0-23", "0-23/1"])("an hourly schedule runs every hour, written as %s", (hours) => {
    const next = (after: string) => times(`0 ${hours} * * *`, after, 4).join(" ");
    expect(next("2026-03-28T22:30Z")).toBe("03-28T23:00 03-29T00:00 03-29T01:00 03-29T02:00");
    expect(next("2026-10-24T22:30Z")).toBe("10-24T23:00 10-25T00:00 10-25T01:00 10-25T02:00");
    // Counting asks Croner for one time after the other.
    for (const day of ["2026-03-28", "2026-10-24"]) {
      const noon = at(`${day}T12:30Z`);
      const { count } = countRunsBetween(berlin(`0 ${hours} * * *`), noon, new Date(+noon + dayMs), 100);
      expect(count).toBe(24);
    }
  });
});

it("runs between two times are counted up to a limit, excluding both ends", () => {
  const [after, before] = [at("2026-11-23T04:00Z"), at("2026-11-23T08:00Z")];
  const found = countRunsBetween(utc("0 * * * *"), after, before, 100);
  expect([found.count, found.newest?.toISOString()]).toEqual([3, "2026-11-23T07:00:00.000Z"]);
  expect(countRunsBetween(utc("* * * * *"), after, before, 10).count).toBe(10);
  expect(countRunsBetween(utc("0 4 * * *"), after, before, 10)).toEqual({ count: 0, newest: null });
});

it.each([
  ["*/10 8-18 * * 1-5", 61 + 1 / 6],
  ["* * * * *", 1 / 60],
  ["*/5 0-9,12-23 * * *", 2 + 1 / 12],
  ["*/5 * 1 * *", 31 * 24 - 24 + 1 / 12],
  ["0 3 * * 0", 7 * 24],
  ["*/30 * * 12 *", (366 - 31) * 24 + 1 / 2],
  ["0 0 1 1 *", 366 * 24],
])("the longest time between two runs of %s is %d hours", (cron, hours) => {
  expect(measureYearlyRuns(utc(cron), at("2027-03-01T09:00Z")).longestGapMs / 3_600_000).toBeCloseTo(hours);
});

it.each([
  ["0 4 * * *", "At 04:00, every day"],
  ["0 4 * * 1", "At 04:00, only on Monday"],
  ["32 * * * *", "At 32 minutes past the hour"],
  ["*/15 * * * *", "Every 15 minutes"],
])("%s reads %s", (cron, words) => {
  expect(describeCron(cron)).toBe(words);
});
