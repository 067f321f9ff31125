import { expect, it } from "vitest";
import { hourMs } from "#core/kernel/time/durations.ts";
import { addGoodTime, createEmptyGoodTimes, findLongestGapsMinutes } from "./good-snapshot-times.ts";
import { judgeRpoPeriods, listRpoChangeTimes } from "./rpo-periods.ts";

/**
 * Judges the hours 0 to 30. Today's RPO is 12 hours.
 * @param history `24@0 2@26`: an RPO of 24 hours since hour 0, and one of 2 hours since hour 26
 */
function judge(history: string, snapshotHours: number[]) {
  const records = [...history.matchAll(/(\S+)@(\S+)/g)].map(([, hours, since]) => ({
    minutes: Number(hours) * 60,
    sinceMs: Number(since) * hourMs,
  }));
  const times = createEmptyGoodTimes(listRpoChangeTimes(records));
  for (const hour of snapshotHours) addGoodTime(times, hour * hourMs);
  const [since, end] = [new Date(0), new Date(30 * hourMs)];
  return judgeRpoPeriods(records, 12 * 60, {
    since,
    end,
    gapsMinutes: findLongestGapsMinutes(times, since, end),
  });
}

it.each<[string, string, number[], string]>([
  ["a day of 25 hours", "24@0", [1, 26], "24 met"],
  ["a gap beyond the margin", "24@0", [1, 26.6], "24 missed"],
  ["a shorter RPO that begins with a snapshot", "24@0 2@26", [2, 26, 28], "24 met, 2 met"],
  ["a shorter RPO that begins with an old snapshot", "24@0 2@25", [2, 26, 28], "24 met, 2 missed"],
  ["a gap at the end", "24@0 2@26", [2, 26], "24 met, 2 missed"],
  ["a longer RPO in time", "2@0 24@3", [1, 20], "2 met, 24 met"],
  ["a longer RPO after a miss", "2@0 24@4", [1, 20], "2 missed, 24 met"],
  ["a longer RPO after the period", "2@0 24@40", [1, 20], "2 missed"],
  ["a shorter RPO before the period", "2@-9 24@-5", [1, 20], "24 met"],
  ["a change after the clock was set back", "24@0 48@900 2@26", [2, 26], "24 met, 2 missed"],
  ["the time before the first record", "2@40 24@41", [1, 20], "2 missed"],
  ["a datacenter without a record", "", [1, 20], "12 missed"],
  ["a period without snapshots", "24@0 12@20", [], "24 met, 12 missed"],
])("the report judges %s as the alert does", (_, history, snapshotHours, results) => {
  const { objectives } = judge(history, snapshotHours);
  expect(
    objectives.map(({ minutes, isMet }) => `${minutes / 60} ${isMet ? "met" : "missed"}`).join(", "),
  ).toBe(results);
});

it.each([
  ["24@0.01", null],
  ["24@5", "1970-01-01T05:00:00.000Z"],
  ["", "1970-01-02T06:00:00.000Z"],
])("with the records %j, the RPO is assumed until %s", (history, until) => {
  expect(judge(history, [1]).objectiveAssumedUntil).toBe(until);
});
