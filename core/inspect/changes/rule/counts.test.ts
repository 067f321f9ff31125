import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import {
  findLargeCountFalls,
  findLastCompleteSnapshot,
  findReferenceCounts,
  getUsualPeriod,
  hasUsualCountsOfSample,
  type LowerCountExplanation,
  lacksFewAtMost,
  type TimedCounts,
} from "./counts.ts";

const now = Date.parse("2027-06-01T12:00:00Z");

/** Hourly snapshots of the last days, newest first. */
const hourly = (days: number, keysAt: (hoursAgo: number) => number): TimedCounts[] =>
  Array.from({ length: days * 24 }, (_, at) => ({
    atMs: now - (at + 1) * hourMs,
    counts: { keys: keysAt(at + 1), nodes: 20 },
  }));

/** The reported loss if this number of keys is left. */
function lostWith(
  keys: number,
  history: TimedCounts[],
  explanations: LowerCountExplanation[] = [],
  percent = 50,
) {
  return findLargeCountFalls({ keys, nodes: 20 }, findReferenceCounts(now, history, explanations), percent);
}

describe("a large loss", () => {
  const month = hourly(40, () => 100);
  it.each([
    ["less than half is left", 49, [{ name: "keys", usual: 100, left: 49 }]],
    ["half is left", 50, []],
    ["there are more", 900, []],
  ])("%s", (_name, keys, lost) => {
    expect(lostWith(keys, month)).toEqual(lost);
  });

  it("needs a drop of at least ten records", () => {
    const few = hourly(5, () => 10);
    expect(lostWith(1, few)).toEqual([]);
    expect(lostWith(0, few)).toHaveLength(1);
  });

  it("is measured by the lowest count of the month, today not counted", () => {
    // The count drops to 30 every night, and since this morning keys were removed in three steps.
    expect(
      lostWith(
        20,
        hourly(40, (ago) => (ago % 24 < 8 ? 30 : 100)),
      ),
    ).toEqual([]);
    expect(
      lostWith(
        40,
        hourly(40, (ago) => (ago > 12 ? 100 : ago > 6 ? 80 : 60)),
      ),
    ).toHaveLength(1);
    expect(
      lostWith(
        40,
        hourly(40, (ago) => (ago > 32 * 24 ? 10 : 100)),
      ),
    ).toHaveLength(1);
  });

  it("is found if a datacenter that has just grown loses all its keys", () => {
    const grown = hourly(5, (ago) => (ago > 1 ? 2 : 6_000));
    expect(lostWith(0, grown)).toEqual([{ name: "keys", usual: 6_000, left: 0 }]);
    expect(lostWith(5, grown)).toEqual([]);
  });

  it.each<[string, (hoursAgo: number) => number, number, number | null]>([
    ["one early snapshot was small", (ago) => (ago > 20 * 24 ? 3 : 403), 3, 403],
    ["the month's lowest count is gone, too", (ago) => (ago > 20 * 24 ? 20 : 403), 3, 403],
    ["a third went an hour earlier", (ago) => (ago > 1 ? 90 : 60), 0, 90],
    ["exactly a tenth is left", (ago) => (ago > 3 ? 3 : 400), 40, 400],
    ["more than a tenth is left", (ago) => (ago > 3 ? 3 : 400), 41, null],
    ["the records are younger than three hours", (ago) => (ago > 2 ? 3 : 400), 3, null],
    ["the count was as low an hour ago", (ago) => (ago === 2 || ago > 99 ? 3 : 400), 3, null],
    ["nine records are gone", (ago) => (ago > 99 ? 1 : 10), 1, null],
  ])("is measured by the last three hours, too: %s", (_name, keysAt, left, usual) => {
    expect(lostWith(left, hourly(21, keysAt))).toEqual(usual === null ? [] : [{ name: "keys", usual, left }]);
  });

  it("isn't reported if a fleet scales down in its first night", () => {
    const references = { usual: {}, recent: { nodes: 200, services: 800, acl: 50 } };
    const lost = findLargeCountFalls({ nodes: 12, services: 50, acl: 2 }, references, 50);
    expect(lost.map(({ name }) => name)).toEqual(["acl"]);
  });

  it("is measured by all snapshots in the first two days", () => {
    const day = hourly(1, () => 100);
    expect(lostWith(49, day)).toHaveLength(1);
    expect(lostWith(50, day)).toEqual([]);
    // The first snapshot was taken before the applications moved in.
    expect(lostWith(3, hourly(1, (ago) => (ago > 1 ? 0 : 100)).slice(0, 2))).toHaveLength(1);
    expect(findLargeCountFalls({ nodes: 1 }, findReferenceCounts(now, day, []), 50)).toEqual([]);
    expect(lostWith(0, [])).toEqual([]);
  });

  it("follows the cluster's percentage", () => {
    expect(lostWith(8, month, [], 5)).toEqual([]);
    expect(lostWith(0, month, [], 0)).toEqual([]);
    expect(lostWith(79, month, [], 80)).toHaveLength(1);
  });

  it("is found after a pause that is longer than a month", () => {
    const before = [{ atMs: now - 50 * dayMs, counts: { keys: 100, nodes: 20 } }];
    expect(lostWith(3, before)).toHaveLength(1);
  });

  it("isn't reported if it was confirmed or caused by a restore or undo, and later ones are measured from there", () => {
    const untilMs = now - 2 * hourMs;
    const history = hourly(40, (ago) => (ago > 2 ? 100 : 30));
    expect(lostWith(30, history)).toHaveLength(1);
    for (const explanation of [
      { untilMs, left: { keys: 30 } },
      { untilMs, removed: { keys: 70 } },
    ]) {
      expect(lostWith(30, history, [explanation])).toEqual([]);
      expect(lostWith(10, history, [explanation])).toEqual([{ name: "keys", usual: 30, left: 10 }]);
    }
    // A confirmation from a month ago doesn't cover keys added since.
    expect(lostWith(30, month, [{ untilMs: now - 30 * dayMs, left: { keys: 0 } }])).toHaveLength(1);
  });
});

const hasUsualCounts = (counts: Record<string, number>, usual: Record<string, number>, mayLackFew = false) =>
  findLastCompleteSnapshot([{ atMs: now, counts }], usual, mayLackFew ? lacksFewAtMost : undefined) !==
  undefined;

describe("a full snapshot", () => {
  const usual = { keys: 100, nodes: 3 };
  it("has nine tenths of each type, or may lack a few", () => {
    expect(hasUsualCounts({ keys: 90, nodes: 2 }, usual, true)).toBe(true);
    expect(hasUsualCounts({ keys: 89, nodes: 3 }, usual, true)).toBe(false);
    expect(hasUsualCounts({ keys: 100, nodes: 2 }, usual)).toBe(false);
    expect(hasUsualCounts({ keys: 100 }, usual)).toBe(true);
  });
});

it("the shortcut that checks one snapshot only calls counts full if the whole month's check does", async () => {
  const count = fc.integer({ min: 0, max: 12 });
  const counts = fc.dictionary(fc.constantFrom("keys", "nodes", "folder:a/"), count);
  const counted = fc.record({
    atMs: fc.integer({ min: 0, max: 40 }).map((days) => now - days * dayMs),
    counts,
  });
  const { since, until } = getUsualPeriod(new Date(now));
  await fc.assert(
    fc.property(counts, fc.array(counted, { maxLength: 6 }), (latest, all) => {
      const history = all.toSorted((a, b) => b.atMs - a.atMs);
      const samples = history.filter(({ atMs }) => atMs >= since.getTime() && atMs <= until.getTime());
      fc.pre(samples.some((sample) => hasUsualCountsOfSample(latest, sample.counts)));
      expect(hasUsualCounts(latest, findReferenceCounts(now, history, []).usual)).toBe(true);
    }),
    { numRuns: 2_000 },
  );
});
