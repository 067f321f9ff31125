import { describe, expect, it } from "vitest";
import { dayMs, hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { noRules, type RuleName } from "./names.ts";
import {
  findGuaranteedKeepTime,
  planRetention,
  type RetentionCandidate,
  type RetentionRules,
} from "./plan.ts";
import { projectClockToNow, withSnapshotClocks } from "./snapshot-clocks.ts";

/** A Saturday. */
const now = Date.parse("2026-12-19T12:30Z");
type Given = Partial<RetentionCandidate> & { takenAt: number };
const at = (text: string, change: Partial<RetentionCandidate> = {}): Given => ({
  takenAt: Date.parse(`${text}Z`),
  ...change,
});
const ago = (ms: number, change: Partial<RetentionCandidate> = {}): Given => ({
  takenAt: now - ms,
  ...change,
});
const days = (count: number, change: Partial<RetentionCandidate> = {}) => ago(count * dayMs, change);
const stale = { state: "stale" } as const;
const scripted = { isScripted: true } as const;
const whole = { completeness: "whole" } as const;
const incomplete = { completeness: "incomplete" } as const;
const unloadable = { completeness: "unloadable" } as const;
const corrupt = { state: "corrupt" } as const;

function reasonsOf(given: Given[], rules: Partial<RetentionRules>) {
  const usual = { state: "verified", pinned: false, isProven: false } as const;
  const all = given.map((one, index) => ({ id: String(index), receivedAt: one.takenAt, ...usual, ...one }));
  return [...planRetention(all, { ...noRules, ...rules }, now).values()];
}
/** The reasons of each snapshot, or `-` if it is deleted. */
const wordsOf = (given: Given[], rules: Partial<RetentionRules> = {}) =>
  reasonsOf(given, rules)
    .map((reasons) => reasons.map(({ by }) => by).join("+") || "-")
    .join(" ");

it.each<[string, Given[], string]>([
  ["the latest good one", [days(2), days(1), days(3)], "- newest -"],
  [
    "the one with the higher ID of two at the same time",
    [days(1), days(1), days(1, { id: "" })],
    "- newest -",
  ],
  ["no second whole one", [days(1, whole), days(2, whole)], "newest -"],
  [
    "the last whole one before incomplete ones",
    [
      days(1, incomplete),
      days(2, incomplete),
      days(3, { ...whole, ...stale }),
      days(4, whole),
      days(5, whole),
    ],
    "newest - - whole -",
  ],
  [
    "the last loadable one, even if it is incomplete",
    [days(1, unloadable), days(2, unloadable), days(3, incomplete), days(4, incomplete), days(5, whole)],
    "newest - whole - whole",
  ],
  [
    "one that was restored within a day",
    [days(1), days(2, { restoredAt: now - dayMs + 1 }), days(3, { restoredAt: now - dayMs })],
    "newest source -",
  ],
  [
    "the one before the snapshot that followed a restore",
    [days(1, { isAfterRestore: true }), days(2), days(3)],
    "newest newest -",
  ],
  ["pinned ones", [days(1), days(2, { pinned: true })], "newest pinned"],
  [
    "damaged ones, which replace no other",
    [days(1, corrupt), days(2), days(3, corrupt)],
    "damaged newest damaged",
  ],
  ["those from the future, which replace no other", [ago(-1), ago(0), ago(1)], "age+ahead newest -"],
  [
    "stale ones that are newer than any good one",
    [days(1, stale), days(2), days(3, stale)],
    "alone newest -",
  ],
  ["all stale ones if there is no good one", [days(1, stale), days(2, stale)], "alone alone"],
  [
    "the latest proven one",
    [days(1), days(2, { isProven: true }), days(3, { isProven: true })],
    "newest proven -",
  ],
  [
    "a proven one if the later one is damaged",
    [days(1), days(2, { ...corrupt, isProven: true }), days(3, { isProven: true })],
    "newest damaged proven",
  ],
  ["the latest full one", [days(1), days(2, { isFull: true }), days(3, { isFull: true })], "newest full -"],
  [
    "all with records that were removed since",
    [days(1), days(2, { lacksNone: true }), days(3, { lacksNone: true })],
    "newest full full",
  ],
  [
    "the one taken last, although the clock was set back",
    [days(1, { clockSetBacks: 1 }), days(2)],
    "- newest",
  ],
  [
    "no others that a wrong clock has dated in the future",
    [days(-1, { clockSetBacks: 1, nowByItsClock: now + 2 * dayMs }), days(2)],
    "- newest",
  ],
])("without any rule, retention keeps %s", (_, given, words) => {
  expect(wordsOf(given)).toBe(words);
});

it.each<[string, Given, string]>([
  ["is a millisecond below it", ago(2 * dayMs - 1), "age"],
  ["has reached it", days(2), "-"],
  ["is old, but was just uploaded", days(9, { receivedAt: now }), "age"],
  ["has a timestamp later than its arrival", days(1, { receivedAt: now - 9 * dayMs }), "age"],
  ["only looks old because the clock jumped ahead", days(9, { nowByItsClock: now - 8 * dayMs }), "age"],
])("decides whether the minimum age keeps a snapshot that %s", (_, one, word) => {
  expect(wordsOf([ago(0), one], { leastDays: 2 })).toBe(`age+newest ${word}`);
});

describe("a rule", () => {
  it.each<[RuleName, string, string, string, string]>([
    ["hourly", "2026-12-18T10:59:59", "2026-12-18T10:00", "2026-12-18T09:59:59", "2026-12-18T08:59:59"],
    ["daily", "2026-12-18T23:59:59", "2026-12-18T00:00", "2026-12-17T23:59:59", "2026-12-16T23:59:59"],
    ["weekly", "2026-12-13T23:59:59", "2026-12-07T00:00", "2026-12-06T23:59:59", "2026-11-29T23:59:59"],
    ["monthly", "2026-01-31T23:59:59", "2026-01-01T00:00", "2025-12-31T23:59:59", "2025-11-30T23:59:59"],
    ["monthly", "2026-01-31T23:59:59", "2026-01-01T00:00", "2025-01-31T23:59:59", "2024-01-31T23:59:59"],
    ["yearly", "2025-12-31T23:59:59", "2025-01-01T00:00", "2024-12-31T23:59:59", "2023-12-31T23:59:59"],
  ])("%s keeps the last snapshot of as many periods as it says, from %s", (rule, ...times) => {
    expect(
      wordsOf(
        times.map((time) => at(time)),
        { [rule]: 2 },
      ),
    ).toBe(`newest+${rule} - ${rule} -`);
  });

  const setBack = { clockSetBacks: 1, nowByItsClock: now + 5 * dayMs };
  it.each<[string, Partial<RetentionRules>, Given[], string]>([
    [
      "counts only good ones as the last",
      { last: 2 },
      [days(1), days(2, stale), days(3), days(4)],
      "newest+last - last -",
    ],
    [
      "counts the saves of scripts in one hour as one of the last",
      { last: 2 },
      [ago(0, scripted), ago(1, scripted), ago(2, scripted), days(1), days(2)],
      "newest+last last - last -",
    ],
    [
      "counts other snapshots of one hour one by one",
      { last: 2 },
      [ago(0), ago(1), ago(2), days(1)],
      "newest+last last - -",
    ],
    [
      "counts each hour of a script, and keeps its latest",
      { last: 2 },
      [0, 1, hourMs, hourMs + 1, 2 * hourMs].map((ms) => ago(ms, scripted)),
      "newest+last last last - -",
    ],
    [
      "doesn't let a script's save replace another snapshot of its hour",
      { last: 2 },
      [ago(0, scripted), ago(1, scripted), ago(2), days(1)],
      "newest+last last last -",
    ],
    [
      "counts the same hour of a script twice if the clock was set back",
      { last: 2 },
      [
        ago(0, scripted),
        ago(1, scripted),
        ago(2, { ...scripted, clockSetBacks: 1 }),
        days(1, { clockSetBacks: 1 }),
      ],
      "newest+last last last -",
    ],
    [
      "counts only periods with a snapshot",
      { daily: 2 },
      [days(100), days(200), days(300)],
      "newest+daily daily -",
    ],
    [
      "doesn't count a day with only a damaged one",
      { daily: 2 },
      [days(1), days(2, corrupt), days(3)],
      "newest+daily damaged daily",
    ],
    [
      "prefers a good one to a later stale one",
      { daily: 2 },
      [ago(0), days(1, stale), days(1.1), days(1.2)],
      "newest+daily - daily -",
    ],
    [
      "keeps the last stale one of a day without a good one",
      { daily: 2 },
      [ago(0), days(1, stale), days(1.1, stale)],
      "newest+daily daily -",
    ],
    [
      "begins days in its time zone",
      { daily: 2, timeZone: "Europe/Berlin" },
      [ago(0), at("2026-12-18T23:30"), at("2026-12-18T22:30")],
      "newest+daily - daily",
    ],
    [
      "keeps a snapshot from before and after the clock was set back on one day",
      { daily: 1 },
      [ago(0), ago(hourMs, { clockSetBacks: 1 })],
      "newest+daily daily",
    ],
    [
      "doesn't let a day on which the clock was set back displace an older day",
      { daily: 2 },
      [ago(0), ago(hourMs - 5 * dayMs, setBack), days(-4, setBack), days(-3, setBack)],
      "newest+daily daily daily -",
    ],
    [
      "counts the same date twice if the clock was set back",
      { daily: 2 },
      [ago(0), ago(hourMs, setBack), days(1, setBack)],
      "newest+daily daily -",
    ],
  ])("%s", (_, rules, given, words) => {
    expect(wordsOf(given, rules)).toBe(words);
  });

  it.each<[RuleName, string, string]>([
    ["hourly", "2026-12-18T10:59", "2026-12-18T10:00"],
    ["daily", "2026-12-18T23:59", "2026-12-18T00:00"],
    ["weekly", "2026-12-13T23:59", "2026-12-07T00:00"],
    ["monthly", "2026-10-31T23:59", "2026-10-01T00:00"],
    ["yearly", "2024-12-31T23:59", "2024-01-01T00:00"],
  ])(
    "%s keeps a snapshot from each part of a period in which the clock was set back",
    (rule, last, first) => {
      const given = [
        at(last),
        at(last, { clockSetBacks: 1 }),
        at(first, { clockSetBacks: 2 }),
        at("2020-01-01T00:00", { clockSetBacks: 2 }),
      ];
      expect(wordsOf(given, { [rule]: 1 })).toBe(`newest+${rule} ${rule} ${rule} -`);
    },
  );
});

it.each<[string, Given, Partial<RetentionRules>, string | null]>([
  ["its hour is over", at("2026-12-19T10:59"), { hourly: 5 }, "2026-12-19T15:00"],
  ["a snapshot of its hour can still finish", at("2026-12-19T11:00"), { hourly: 5 }, null],
  ["its day is over", at("2026-12-18T10:00"), { daily: 7 }, "2026-12-25T00:00"],
  [
    "its day is over in Berlin",
    at("2026-12-18T10:00"),
    { daily: 7, timeZone: "Europe/Berlin" },
    "2026-12-24T23:00",
  ],
  ["its week is over", at("2026-12-10T10:00"), { weekly: 2 }, "2026-12-21T00:00"],
  ["its month is over", at("2026-11-10T10:00"), { monthly: 3 }, "2027-02-01T00:00"],
  ["its year is over", at("2025-11-10T10:00"), { yearly: 2 }, "2027-01-01T00:00"],
  ["its month isn't over", at("2026-12-10T10:00"), { monthly: 3, last: 1 }, null],
  [
    "its day isn't over by its own clock",
    at("2026-12-10T10:00", { nowByItsClock: Date.parse("2026-12-10T20:00Z") }),
    { daily: 7 },
    null,
  ],
  [
    "it is young, which lasts longer than its rule",
    at("2026-12-18T10:00"),
    { leastDays: 9, daily: 2 },
    "2026-12-27T10:00",
  ],
  [
    "the clock was set back by a day",
    at("2026-12-18T10:00", { nowByItsClock: now + dayMs }),
    { daily: 7 },
    "2026-12-24T00:00",
  ],
  [
    "the clock jumped ahead",
    at("2026-12-17T10:00", { nowByItsClock: now - dayMs }),
    { daily: 7 },
    "2026-12-24T00:00",
  ],
])("the date until which a snapshot certainly stays, if %s", (_, one, rules, until) => {
  expect(findGuaranteedKeepTime(reasonsOf([one], rules)[0] ?? [])).toBe(until && Date.parse(`${until}Z`));
});

it("a reason to keep a snapshot without an end date guarantees no date", () => {
  expect(reasonsOf([days(1)], {})).toEqual([[{ by: "newest", until: null, isCertain: false }]]);
  expect(findGuaranteedKeepTime([{ by: "age", until: null, isCertain: true }])).toBeNull();
});

describe("the clock that dated a snapshot", () => {
  it.each([
    [minuteMs - 1, minuteMs - 1],
    [1 - minuteMs, 1 - minuteMs],
    [minuteMs, 0],
    [-minuteMs, 0],
  ])("ignores a wall clock that is wrong by a minute or more: %i ms count as %i", (wrongMs, countedMs) => {
    const clocks = { wallMs: now + wrongMs, seenMs: 5 * dayMs };
    expect(projectClockToNow(now - dayMs, 4 * dayMs, clocks)).toBe(now + countedMs);
  });

  /** A snapshot that came some hours ago, when the clock was ahead by this much. */
  const came = (hours: number, aheadMs: number, fileAt?: number) => {
    const seenAt = now - hours * hourMs;
    const receivedAt = seenAt + aheadMs;
    return {
      id: String(hours),
      seenAt,
      receivedAt,
      takenAt: fileAt ?? receivedAt,
      isFile: fileAt !== undefined,
    };
  };

  it.each([
    ["is the current one if nobody has changed it", [came(2, 0), came(1, 0)], [0, 0]],
    ["is the current one if it has only drifted", [came(2, 2 * minuteMs), came(1, minuteMs)], [0, 0]],
    ["is the current one after a downtime", [came(2, -dayMs), came(1, 0)], [0, 0]],
    [
      "is an earlier one if it was set back",
      [came(3, minuteMs + 1), came(2, minuteMs + 1), came(1, 0)],
      [1, 1, 0],
    ],
    ["is an earlier one if it was set back after the last snapshot", [came(1, dayMs)], [1]],
    ["is an earlier one if it was set back after a downtime", [came(2, 0), came(1, -dayMs)], [1, 0]],
    ["counts each time it was set back", [came(2, dayMs), came(3, 2 * dayMs), came(1, 0)], [1, 2, 0]],
    [
      "is the current one for a file from its time",
      [came(3, dayMs), came(2, 0), came(1, 0, now - 2 * hourMs)],
      [1, 0, 0],
    ],
    [
      "is the earliest one for an older file",
      [came(3, dayMs), came(2, 0), came(1, 0, now - 9 * dayMs)],
      [1, 0, 1],
    ],
  ])("%s", (_, rows, setBacks) => {
    expect(
      withSnapshotClocks(rows, { wallMs: now, seenMs: now }).map(({ clockSetBacks }) => clockSetBacks),
    ).toEqual(setBacks);
  });

  it("is, for an upload, the clock at the time of its arrival", () => {
    const [one] = withSnapshotClocks([came(1, -dayMs, 0)], { wallMs: now, seenMs: now });
    expect(one?.nowByItsClock).toBe(now - dayMs);
  });
});
