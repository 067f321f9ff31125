import { expect, it } from "vitest";
import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import { judgePeriods } from "./answers.ts";
import { judgeCalendar } from "./calendar.ts";
import type { CalendarPeriod } from "./contract.ts";
import type { SafeguardSpan } from "./protection-store.ts";
import { addSnapshotSpan, type RecentTimes } from "./rpo-periods.ts";
import { always } from "./time-spans.ts";

// The period has the days 0 to 90. With its margin, the RPO lasts 25.5 hours.

type RecordRow = [state: SafeguardSpan["state"], fromDay: number, untilDay: number];
const allDays = Array.from({ length: 90 }, (_, at) => at);
const threeMinutes = (3 * minuteMs) / dayMs;

function judge(safeguard: SafeguardSpan["safeguard"], rows: RecordRow[], snapshotDays = allDays) {
  const times: RecentTimes = {
    rpos: [{ ...always, minutes: 24 * 60 }],
    withSnapshot: [],
    unusable: new Map(),
  };
  for (const day of snapshotDays) addSnapshotSpan(times, day * dayMs);
  return judgeCalendar({
    judged: { fromMs: 0, untilMs: 90 * dayMs },
    withSnapshot: times.withSnapshot,
    daysWithoutSnapshot: [],
    records: rows.map(([state, from, until]) => ({
      safeguard,
      state,
      limitDays: null,
      fromMs: from * dayMs,
      untilMs: until * dayMs,
    })),
    provenMs: [],
  });
}

const toDays = (periods: readonly CalendarPeriod[]): string[] =>
  periods.map(
    ({ state, from, until }) =>
      `${state} ${[from, until].map((at) => Math.floor(Date.parse(at) / dayMs)).join("-")}`,
  );

// biome-ignore format: a table
it.each<[string, RecordRow[], string[], string]>([
  ["met throughout", [["ok", -9, 99]], [], "met"],
  ["never recorded", [], ["unknown 0-90"], "unknown"],
  ["not recorded while Snapkeep was down", [["ok", -9, 20], ["ok", 30, 99]], ["unknown 20-30"], "unknown"],
  ["missing for some days", [["ok", 0, 20], ["gap", 20, 23], ["ok", 23, 99]], ["exception 20-23"], "exception"],
  ["missing for three minutes", [["ok", 0, 20], ["gap", 20, 20 + threeMinutes], ["ok", 20 + threeMinutes, 99]], [], "met"],
  ["missing for three minutes so far", [["ok", 0, 90 - threeMinutes], ["gap", 90 - threeMinutes, 99]], ["exception 89-90"], "exception"],
  ["missing before the period", [["gap", -9, 0], ["ok", 0, 99]], [], "met"],
  ["marked as not needed later", [["gap", 0, 40], ["not_needed", 40, 99]], ["exception 0-40", "not-needed 40-90"], "exception"],
  ["marked as not needed", [["not_needed", 0, 99]], ["not-needed 0-90"], "not-needed"],
  ["met after the datacenter was new", [["new", 0, 3], ["ok", 3, 99]], ["new 0-3"], "met"],
  ["still awaited in a new datacenter", [["new", 0, 99]], ["new 0-90"], "unknown"],
  ["recorded as met and as missing, after the clock was set back", [["ok", 0, 99], ["gap", 20, 23]], ["exception 20-23"], "exception"],
])("a safeguard that was %s", (_, rows, periods, result) => {
  const copies = judge("copy", rows).calendar;
  const drills = judge("drill", rows).calendar;
  expect([toDays(copies.offHost), judgePeriods(copies.offHost, copies.until)]).toEqual([periods, result]);
  expect(toDays(drills.proofs)).toEqual(periods);
  expect([toDays(copies.proofs), toDays(drills.offHost)]).toEqual([["unknown 0-90"], ["unknown 0-90"]]);
});

it("a pause of the snapshots is drawn from the moment at which the RPO was missed", () => {
  const snapshotDays = allDays.filter((at) => at <= 20 || at >= 30);
  expect(toDays(judge("copy", [], snapshotDays).calendar.snapshots)).toEqual(["exception 21-30"]);
});

it("a time without retention is listed", () => {
  expect(
    judge("retention", [
      ["ok", 0, 1],
      ["gap", 1, 2],
    ]).missingSafeguards,
  ).toMatchObject([{ name: "retention", minutes: 24 * 60 }]);
});
