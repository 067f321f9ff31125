import { describe, expect, it } from "vitest";
import { dayMs, hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { judgePeriods } from "./answers.ts";
import { type CalendarFacts, judgeCalendar } from "./calendar.ts";
import type { CalendarPeriod } from "./contract.ts";
import { addCopySpan, addSnapshotOrCopy, addSnapshotSpan, createRecentTimes } from "./recent-times.ts";
import { createDestinationHistory, listNotNeededSpans, listProofLimits } from "./setting-history.ts";
import type { AuditRow } from "./store.ts";
import { always } from "./time-spans.ts";

// The period has the days 0 to 90. With its margin, the RPO lasts 25.5 hours.

const day = (days: number): number => days * dayMs;
const span = (from: number, until: number) => ({ fromMs: day(from), untilMs: day(until) });
const allDays = Array.from({ length: 90 }, (_, at) => at);
const dc1 = { clusterId: "c", datacenter: "dc1" };

type Story = Partial<CalendarFacts> & { taken?: number[]; copied?: number[]; copyingMs?: number };

/** By default, a snapshot is taken and copied at the start of each day, and a drill passes every 30 days. */
function judge({ taken = allDays, copied = taken, copyingMs = minuteMs, ...facts }: Story) {
  const times = createRecentTimes([{ ...always, minutes: 24 * 60 }]);
  addSnapshotSpan(times, day(-1));
  addCopySpan(times, { takenMs: day(-1), copiedMs: day(-1) }, 0);
  for (const at of taken) {
    addSnapshotOrCopy(times, day(at), null);
    if (copied.includes(at)) addSnapshotOrCopy(times, day(at), day(at) + copyingMs);
  }
  if (times.openCopy !== null) addCopySpan(times, times.openCopy, null);
  return judgeCalendar({
    judged: span(0, 90),
    beganMs: day(-100),
    times,
    daysWithoutSnapshot: [],
    copiesRecordedSinceMs: day(-100),
    withoutDestination: [],
    provenMs: [-1, 29, 59, 89].map(day),
    proofLimits: [{ ...always, days: 35 }],
    notNeeded: { copy: [], drill: [] },
    ...facts,
  }).calendar;
}

const toDays = (periods: readonly CalendarPeriod[]): string[] =>
  periods.map(
    ({ state, from, until }) =>
      `${state} ${[from, until].map((at) => Math.floor(Date.parse(at) / dayMs)).join("-")}`,
  );
const stopsAfter = (last: number): Story => ({ copied: allDays.slice(0, last + 1) });
const withoutPause = allDays.filter((at) => at <= 20 || at >= 30);

it.each<[string, Story, string[]]>([
  ["of every snapshot", {}, []],
  ["that stop", stopsAfter(20), ["exception 21-90"]],
  ["that each take two hours", { copyingMs: 2 * hourMs }, ["exception 0-89"]],
  ["of the latest snapshot while no new one is taken", { taken: withoutPause }, []],
  [
    "that stop, and are marked as not needed later",
    { ...stopsAfter(20), notNeeded: { copy: [span(40, 99)], drill: [] } },
    ["exception 21-40", "not-needed 40-90"],
  ],
  [
    "that stop while only drills aren't needed",
    { ...stopsAfter(20), notNeeded: { copy: [], drill: [always] } },
    ["exception 21-90"],
  ],
  ["that a new datacenter never gets", { copied: [], beganMs: 0 }, ["new 0-7", "exception 7-90"]],
  [
    "that expired before they were recorded",
    { copied: allDays.slice(50), copiesRecordedSinceMs: day(80) },
    ["unknown 0-50"],
  ],
  [
    "that also lack a record after the records began",
    { copied: [], copiesRecordedSinceMs: day(50) },
    ["unknown 0-51", "exception 51-90"],
  ],
  [
    "without a record or an enabled destination",
    { copied: [], copiesRecordedSinceMs: day(99), withoutDestination: [{ ...span(20, 60), stop: null }] },
    ["unknown 0-21", "exception 21-60", "unknown 60-90"],
  ],
  [
    "that may have been of the latest snapshot",
    {
      taken: withoutPause,
      copied: [],
      copiesRecordedSinceMs: day(99),
      withoutDestination: [{ ...span(21, 99), stop: null }],
    },
    ["unknown 0-30", "exception 30-90"],
  ],
])("off-host copies %s", (_, story, periods) => {
  expect(toDays(judge(story).offHost)).toEqual(periods);
});

it.each<[string, Story, string[]]>([
  ["every 30 days", {}, []],
  ["only on the second day", { provenMs: [day(-20), day(1)] }, ["exception 36-90"]],
  ["long before the period, and then in it", { provenMs: [-40, 30, 60].map(day) }, ["exception 0-30"]],
  ["once with a quarterly schedule", { provenMs: [day(-1)], proofLimits: [{ ...always, days: 97 }] }, []],
  [
    "once, before the schedule became quarterly",
    {
      provenMs: [day(-1)],
      proofLimits: [
        { ...always, untilMs: day(50), days: 35 },
        { ...always, fromMs: day(50), days: 97 },
      ],
    },
    ["exception 34-50"],
  ],
  ["never in a new datacenter", { provenMs: [], beganMs: 0 }, ["new 0-35", "exception 35-90"]],
  [
    "never, while drills aren't needed",
    { provenMs: [], notNeeded: { copy: [], drill: [always] } },
    ["not-needed 0-90"],
  ],
])("a restore that was proven %s", (_, story, periods) => {
  expect(toDays(judge(story).proofs)).toEqual(periods);
});

it("a pause of the snapshots is drawn from the moment at which the RPO was missed", () => {
  expect(toDays(judge({ taken: withoutPause }).snapshots)).toEqual(["exception 21-30"]);
});

it.each<[string, Story, string]>([
  ["has got its first copy in time", { copied: allDays.slice(3), beganMs: 0 }, "met"],
  ["still has time for it", { copied: [], beganMs: day(85), judged: span(85, 90) }, "unknown"],
])("a new datacenter that %s is no exception", (_, story, result) => {
  const { offHost, until } = judge(story);
  expect(judgePeriods(offHost, until)).toBe(result);
});

describe("the settings of the past", () => {
  const entry = (at: number, action: string, changes: object | null, more: object = {}) =>
    ({
      at: new Date(day(at)),
      action,
      changesJson: changes && JSON.stringify(changes),
      ...dc1,
      ...more,
    }) as AuditRow;
  const bucket = { name: "far", enabled: true, clusterId: null, datacenter: null, location: "s3://far" };
  const disabled = { ...bucket, enabled: false };
  const added = entry(10, "destination.set", { before: null, after: bucket });
  const turnedOff = entry(20, "destination.set", { before: bucket, after: disabled });
  const offHost = (destination: object) => ({ ...bucket, isOffHost: true, ...destination });

  it.each<[string, AuditRow[], ReturnType<typeof offHost>[], number[][]]>([
    [
      "was added and disabled",
      [added, turnedOff],
      [offHost(disabled)],
      [
        [20, Infinity],
        [0, 10],
      ],
    ],
    [
      "was removed",
      [added, entry(20, "destination.remove", { before: bucket, after: null })],
      [],
      [
        [20, Infinity],
        [0, 10],
      ],
    ],
    [
      "was enabled again",
      [turnedOff, entry(30, "destination.set", { before: disabled, after: bucket })],
      [offHost({})],
      [[20, 30]],
    ],
    ["was disabled beside another one", [turnedOff], [offHost(disabled), offHost({ name: "other" })], []],
    ["is for another cluster", [], [offHost({ clusterId: "other" })], [[0, Infinity]]],
    ["is on this host", [added], [offHost({ isOffHost: false })], [[0, Infinity]]],
    [
      "was changed by a version that recorded less",
      [entry(20, "destination.set", null)],
      [offHost(disabled)],
      [[20, Infinity]],
    ],
  ])("show when no destination was enabled, if one %s", (_, entries, destinations, spans) => {
    const listSpans = createDestinationHistory(entries, destinations, 0);
    expect(listSpans(dc1).map(({ fromMs, untilMs }) => [fromMs / dayMs, untilMs / dayMs])).toEqual(spans);
  });

  it("have each mark of this cluster and safeguard from its date until it was taken back", () => {
    const mark = { detail: "Off-host copy" };
    const entries = [
      entry(1, "cluster.not_needed", null, mark),
      entry(2, "cluster.needed", null, { detail: "Restore drill" }),
      entry(3, "cluster.needed", null, { ...mark, clusterId: "other" }),
      entry(4, "cluster.needed", null, mark),
    ];
    const question = { clusterId: "c", safeguard: mark.detail, markedAt: undefined };
    expect(listNotNeededSpans(entries, question)).toEqual([span(1, 4)]);
  });

  it("have the limit of the drill schedule that applied then", () => {
    const quarterly = { cron: "0 4 1 */3 *", enabled: true };
    const entries = [
      entry(5, "drill.schedule", { before: null, after: quarterly }),
      entry(7, "drill.schedule", { before: null, after: quarterly }, { datacenter: "dc2" }),
      entry(9, "drill.unschedule", { before: quarterly, after: null }),
    ];
    expect(listProofLimits(entries, dc1, null).map(({ untilMs, days }) => [untilMs / dayMs, days])).toEqual([
      [5, 35],
      [9, 97],
      [Infinity, 35],
    ]);
  });
});
