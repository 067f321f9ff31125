import * as fc from "fast-check";
import { expect, it } from "vitest";
import type { KeptSnapshot } from "#core/backup/snapshots/index.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { noRules } from "./names.ts";
import { planRetention, type RetentionRules } from "./plan.ts";
import { withSnapshotClocks } from "./snapshot-clocks.ts";

const begin = Date.parse("2027-01-04T12:20:00Z");

/** Hours that pass, by how much the clock is set wrong then, and for how long Snapkeep was off before. */
type Step = { hours: number; wrongMs: number; offHours: number };

/**
 * Simulates steps with a snapshot and a retention run after each. @returns the remaining snapshots after each step, by
 * their true time
 */
function live(steps: readonly Step[], rules: RetentionRules): number[][] {
  let trueMs = begin;
  let seenMs = begin;
  let left: KeptSnapshot[] = [];
  return steps.map(({ hours, wrongMs, offHours }) => {
    trueMs += (hours + offHours) * hourMs;
    seenMs += hours * hourMs;
    const wallMs = trueMs + wrongMs;
    const taken = { id: String(trueMs), takenAt: wallMs, receivedAt: wallMs, seenAt: seenMs };
    const rest = {
      state: "verified",
      isFile: false,
      isUpload: false,
      isScripted: false,
      isByFolderToken: false,
      isAfterRestore: false,
      completeness: "whole",
      restoredAt: null,
      pinned: false,
      isProven: false,
      archiveBytes: 1,
    } as const;
    left.push({ ...taken, ...rest });
    const reasons = planRetention(withSnapshotClocks(left, { wallMs, seenMs }), rules, wallMs);
    left = left.filter(({ id }) => (reasons.get(id)?.length ?? 0) > 0);
    return left.map(({ seenAt }) => seenAt);
  });
}

const hours = fc.integer({ min: 1, max: 30 });
/** A clock that is right most of the time, and then wrong for a while or permanently. */
const stepsWith = (wrong: fc.Arbitrary<number>, off: fc.Arbitrary<number> = fc.constant(0)) =>
  fc
    .array(
      fc.record({
        hours: fc.array(hours, { minLength: 1, maxLength: 25 }),
        wrongMs: fc.oneof(fc.constant(0), wrong),
        offHours: off,
      }),
      {
        minLength: 1,
        maxLength: 12,
      },
    )
    .map((spans) =>
      spans.flatMap(({ hours, wrongMs, offHours }) =>
        hours.map((one, index) => ({ hours: one, wrongMs, offHours: index === 0 ? offHours : 0 })),
      ),
    );

/** A clock that is set ahead looks like a pause. After more than two, the calendar rules believe the clock. */
const hasFewLeaps = (steps: readonly Step[]): boolean =>
  steps.filter(({ wrongMs, offHours }, at) => at > 0 && (offHours > 0 || wrongMs !== steps[at - 1]?.wrongMs))
    .length <= 2;

const rules = fc.record({
  last: fc.nat(6),
  hourly: fc.nat(30),
  daily: fc.nat(9),
  leastDays: fc.nat(4),
});

it("changing the clock by days, once or repeatedly, deletes nothing that a correct clock would keep", async () => {
  const days = fc.integer({ min: -4_000, max: 4_000 }).map((count) => count * dayMs);
  await fc.assert(
    fc.property(stepsWith(days).filter(hasFewLeaps), rules, (steps, some) => {
      const all = { ...noRules, ...some };
      const left = live(steps, all);
      const right = live(
        steps.map((step) => ({ ...step, wrongMs: 0 })),
        all,
      );
      for (const [index, kept] of right.entries()) expect(left[index]).toEqual(expect.arrayContaining(kept));
    }),
    { numRuns: 100 },
  );
});

it("the latest and recent snapshots survive clock changes and downtime, and daily ones survive a few changes", async () => {
  const any = fc.integer({ min: -400 * 24 * 60, max: 400 * 24 * 60 }).map((minutes) => minutes * 60_000);
  const off = fc.oneof({ weight: 3, arbitrary: fc.constant(0) }, fc.nat(400));
  await fc.assert(
    fc.property(stepsWith(any, off), rules, (steps, some) => {
      const left = live(steps, { ...noRules, ...some });
      const taken: number[] = [];
      for (const [index, { hours }] of steps.entries()) {
        const now = (taken.at(-1) ?? begin) + hours * hourMs;
        taken.push(now);
        const kept = new Set(left[index]);
        const recent = taken.filter((one) => now - one < some.leastDays * dayMs);
        expect([...taken.slice(-Math.max(1, some.last)), ...recent].filter((one) => !kept.has(one))).toEqual(
          [],
        );
        // The clock decides when a day starts, so one day may be split.
        const hasItsDay = (one: number) => [...kept].some((other) => other >= one && other - one < dayMs);
        if (hasFewLeaps(steps.slice(0, index + 1)))
          expect(taken.filter((one) => now - one < (some.daily - 1) * dayMs && !hasItsDay(one))).toEqual([]);
      }
    }),
    { numRuns: 100 },
  );
});

it("a clock that was wrong once doesn't make a snapshot stay forever", () => {
  const steps = Array.from({ length: 400 }, (_, index) => ({
    hours: 6,
    wrongMs: index === 40 ? 900 * dayMs : index < 80 ? 0 : -3 * dayMs,
    offHours: index === 60 ? 100 : 0,
  }));
  expect(live(steps, { ...noRules, daily: 7, leastDays: 2 }).at(-1)?.length).toBeLessThanOrEqual(7 + 2 * 4);
});

it.each([1, 4, 12])(
  "on a host that runs %i hours a day, calendar rules go by the snapshots' times",
  (hours) => {
    const steps = Array.from({ length: 90 }, () => ({ hours, wrongMs: 0, offHours: 24 - hours }));
    expect(live(steps, { ...noRules, daily: 7 }).at(-1)).toHaveLength(7 + 2);
    expect(live(steps, { ...noRules, weekly: 4 }).at(-1)).toHaveLength(4 + 2);
  },
);
