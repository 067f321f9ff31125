import { expect, it } from "vitest";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { detectSteadyGrowth, type TimedArchiveSize } from "./growth-rule.ts";

/** The days on which the alert is open at some time, with hourly snapshots. */
async function alertDays(days: number, megabytesAt: (day: number) => number): Promise<number[]> {
  const sizeAt = async (atMs: number): Promise<TimedArchiveSize> => {
    const takenMs = Math.max(0, atMs - (atMs % hourMs));
    return { atMs: takenMs, bytes: megabytesAt(takenMs / dayMs) * 1e6 };
  };
  const found = new Set<number>();
  for (let atMs = 0; atMs < days * dayMs; atMs += hourMs)
    if ((await detectSteadyGrowth(await sizeAt(atMs), sizeAt)) !== null) found.add(Math.floor(atMs / dayMs));
  return [...found];
}
const between = (day: number, from: number, to: number): number =>
  Math.min(Math.max(day - from, 0), to - from);

it.each<[string, (day: number) => number, [first: number, last: number] | []]>([
  [
    "15% more every hour for 14 hours, in a new datacenter",
    (day) => 5 * 1.15 ** (24 * between(day, 0, 0.58)),
    [0, 1],
  ],
  ["15% more every day for two weeks", (day) => 5 * 1.15 ** between(day, 40, 54), [45, 67]],
  ["3% more every day", (day) => 5 * 1.03 ** between(day, 40, 200), [63, 119]],
  ["1% more every day", (day) => 5 * 1.01 ** day, []],
  ["one import", (day) => (day < 40 ? 5 : 50), []],
  ["applications that move in after an hour", (day) => (day === 0 ? 0.005 : 50), []],
  ["a small datacenter that grows tenfold", (day) => 0.05 + day / 240, []],
])("raises the alert on the expected days, if any, for %s", async (_name, megabytesAt, span) => {
  const days = await alertDays(120, megabytesAt);
  expect(days.length === 0 ? [] : [days[0], days.at(-1)]).toEqual(span);
});
