import { expect, it } from "vitest";
import { computeCoverage } from "./coverage.ts";
import { addGoodTime, createEmptyGoodTimes } from "./good-snapshot-times.ts";

const march = (day: number, hour = 0): Date => new Date(Date.UTC(2026, 2, day, hour));
const daily = (first: number, last: number): Date[] =>
  Array.from({ length: last - first + 1 }, (_, at) => march(first + at, 3));
function toGoodTimes(all: readonly Date[]) {
  const times = createEmptyGoodTimes();
  for (const at of all) addGoodTime(times, at.getTime());
  return times;
}
type CoverageInput = Omit<Parameters<typeof computeCoverage>[0], "times"> & { times: Date[] };
const inMarch = ({ times = [], ...known }: Partial<CoverageInput>) =>
  computeCoverage(
    {
      times: toGoodTimes(times),
      before: null,
      createdAt: march(-90),
      isListed: true,
      clusterRemovals: [],
      ownRemovals: [],
      ...known,
    },
    march(1),
    march(32),
  );
const removed = (at: Date) => ({ createdAt: null, isListed: false, clusterRemovals: [at] });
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
  expect(inMarch({ times: daily(1, 10), ...removed(march(10, 12)) }).snapshots).toMatchObject(covered);
  expect(inMarch({ before: march(-40), ...removed(march(-30)) }).snapshots).toEqual({
    good: 0,
    longestGapMinutes: 0,
    daysWithout: [],
  });
});

it("a datacenter that was removed before its cluster ends with its own removal", () => {
  const known = { times: daily(1, 10), ...removed(march(90)), ownRemovals: [march(10, 12)] };
  expect(inMarch(known).snapshots.daysWithout).toEqual([]);
});

it("a removal that was only requested, or a datacenter that came back, hides no days", () => {
  const known = { times: daily(1, 10), clusterRemovals: [march(10, 12)], ownRemovals: [march(10, 12)] };
  expect(inMarch(known).snapshots.daysWithout).toEqual([{ from: "2026-03-11", to: "2026-03-31" }]);
});

it.each([{ before: march(-1, 3) }, { clusterRemovals: [march(19)] }])(
  "adding a cluster again hides no earlier days: %j",
  (earlier) => {
    expect(inMarch({ times: daily(20, 31), createdAt: march(20), ...earlier })).toMatchObject({
      addedAt: null,
      snapshots: { daysWithout: [{ from: "2026-03-01", to: "2026-03-19" }] },
    });
  },
);

it("days before a cluster was added don't count", () => {
  expect(inMarch({ times: daily(20, 31), createdAt: march(20) })).toMatchObject({
    addedAt: "2026-03-20T00:00:00.000Z",
    snapshots: { longestGapMinutes: dayMinutes, daysWithout: [] },
  });
});

it("days before a cluster was added don't count after its removal, either", () => {
  const known = { times: daily(20, 25), addition: march(20), ...removed(march(25, 12)) };
  expect(inMarch(known).snapshots).toMatchObject({ longestGapMinutes: dayMinutes, daysWithout: [] });
});

it("a datacenter without an earlier snapshot may have joined its cluster later", () => {
  expect(inMarch({ times: daily(20, 31) }).mayBeNew).toBe(true);
  expect(inMarch({ times: daily(1, 20) }).mayBeNew).toBe(false);
});

it.each<[string, Partial<CoverageInput>]>([
  ["the cluster was removed after it", removed(march(40))],
  ["a snapshot is older than the cluster", { createdAt: march(5) }],
  ["a snapshot followed the removal of the datacenter", { isListed: false, ownRemovals: [march(5)] }],
])("the whole period counts if %s", (_, change) => {
  expect(inMarch({ times: daily(3, 10), ...change })).toMatchObject({ addedAt: null, removedAt: null });
});
