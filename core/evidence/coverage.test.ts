import { expect, it } from "vitest";
import { coverageOf } from "./coverage.ts";

const march = (day: number, hour = 0): Date => new Date(Date.UTC(2026, 2, day, hour));
const daily = (first: number, last: number): Date[] =>
  Array.from({ length: last - first + 1 }, (_, at) => march(first + at, 3));
const inMarch = (known: Partial<Parameters<typeof coverageOf>[0]>) =>
  coverageOf(
    { times: [], before: null, createdAt: march(-90), removedAt: null, ...known },
    march(1),
    march(32),
  );
const dayMinutes = 24 * 60;

it("the longest gap begins with the last good snapshot before the period", () => {
  expect(inMarch({ times: daily(3, 31), before: march(-1, 3) })).toMatchObject({
    snapshots: {
      good: 29,
      longestGapMinutes: 4 * dayMinutes,
      daysWithout: [{ from: "2026-03-01", to: "2026-03-02" }],
    },
    mayBeNew: false,
  });
});

it("days after a removal don't count", () => {
  const covered = { longestGapMinutes: dayMinutes, daysWithout: [] };
  expect(inMarch({ times: daily(1, 10), removedAt: march(10, 12) }).snapshots).toMatchObject(covered);
  expect(inMarch({ before: march(-40), removedAt: march(-30) }).snapshots).toEqual({
    good: 0,
    longestGapMinutes: 0,
    daysWithout: [],
  });
});

it("days before a cluster was added don't count", () => {
  expect(inMarch({ times: daily(20, 31), createdAt: march(20) })).toMatchObject({
    addedAt: "2026-03-20T00:00:00.000Z",
    snapshots: { longestGapMinutes: dayMinutes, daysWithout: [] },
  });
});

it("a datacenter without an earlier snapshot may have joined its cluster later", () => {
  expect(inMarch({ times: daily(20, 31) }).mayBeNew).toBe(true);
  expect(inMarch({ times: daily(1, 20) }).mayBeNew).toBe(false);
});
