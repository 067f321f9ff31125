import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { planRetention, type RetentionCandidate, type RetentionRules } from "#core/backup/retention/index.ts";
import { noRules } from "#core/backup/retention/names.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { copyOf } from "#testing/data/held-copy.ts";
import { computeInitialLockEnd, lockMsMin } from "../names.ts";
import type { RetainedCopy } from "../queries/retained-copies-sql.ts";
import {
  type CopyRetentionRules,
  computeGuaranteedKeepTimes,
  planMissingCopies,
  selectCopiesToDelete,
  withCopyClocks,
} from "./copy-rules.ts";
import { computeExtendedLockEnd } from "./locks.ts";

const now = Date.parse("2026-12-19T12:30:00Z");
const ids = (copies: readonly RetainedCopy[]) => copies.map(({ id }) => id);

const [old, newer, newest] = [copyOf(now - 3 * dayMs), copyOf(now - 2 * hourMs), copyOf(now - hourMs)];

describe("copies in a destination with its own retention rules", () => {
  const going = (copies: RetainedCopy[], rules: Partial<RetentionRules>) =>
    ids(selectCopiesToDelete(copies, { rules: { ...noRules, ...rules }, outliveDays: 30 }, now));
  const made = (copies: RetainedCopy[], rules: Partial<RetentionRules>) => {
    const { spared, wanted } = planMissingCopies(copies, { ...noRules, ...rules }, now);
    return { spared: ids(spared), wanted: ids(wanted) };
  };

  it("are deleted if no rule keeps them, unless they are needed", () => {
    expect(going([old, newer, newest], { daily: 1 })).toEqual(ids([old, newer]));
    expect(going([{ ...old, isNeeded: true }, newer, newest], { daily: 1 })).toEqual([newer.id]);
  });

  it("stay until a planned one exists", () => {
    expect(going([newer, { ...newest, state: "waiting" }], { last: 1 })).toEqual([]);
  });

  it("are skipped if they would be deleted at once, unless the copy that replaces them has failed", () => {
    const [first, second] = [
      { ...newer, state: "waiting" as const },
      { ...newest, state: "waiting" as const },
    ];
    expect(made([first, second], { daily: 1 }).spared).toEqual([first.id]);
    expect(made([first, { ...second, hasFailed: true }], { daily: 1 }).spared).toEqual([]);
  });

  it("are created again if new rules want them and there is an archive", () => {
    const gone = { ...old, state: "expired" as const };
    expect(made([gone, newest], { daily: 7 }).wanted).toEqual([gone.id]);
    expect(made([gone, newest], { daily: 1 }).wanted).toEqual([]);
    expect(made([{ ...gone, hasSource: false }, newest], { daily: 7 }).wanted).toEqual([]);
  });
});

it("copies without their own rules are deleted some days after their snapshots, and the latest good one stays", () => {
  const keeping: CopyRetentionRules = { rules: null, outliveDays: 2 };
  const left = (copy: RetainedCopy, days: number) => ({ ...copy, leftAt: now - days * dayMs });
  expect(ids(selectCopiesToDelete([left(old, 2), left(newer, 1), newest], keeping, now))).toEqual([old.id]);
  expect(ids(selectCopiesToDelete([left(newer, 9), left(newest, 9)], keeping, now))).toEqual([newer.id]);
});

it("changing the clock deletes no copy, and doesn't shorten the time that a copy outlives its snapshot", () => {
  const rules: CopyRetentionRules = { rules: { ...noRules, daily: 3, leastDays: 1 }, outliveDays: 0 };
  const all = [1, 2, 3].map((days) => copyOf(now - days * dayMs));
  for (const days of [-400, -4, 4, 400]) {
    const wallMs = now + days * dayMs;
    expect(ids(selectCopiesToDelete(withCopyClocks(all, { wallMs, seenMs: now }), rules, wallMs))).toEqual(
      [],
    );
    const left = { ...old, leftAt: now - dayMs, leftSeenAt: now - dayMs };
    const outliving: CopyRetentionRules = { rules: null, outliveDays: 2 };
    const goesAfter = (passedMs: number) => {
      const clocks = { wallMs: wallMs + passedMs, seenMs: now + passedMs };
      return ids(selectCopiesToDelete(withCopyClocks([left, newest], clocks), outliving, clocks.wallMs));
    };
    expect(goesAfter(0)).toEqual([]);
    expect(goesAfter(dayMs)).toEqual([left.id]);
  }
});

const someRules = fc.record({
  last: fc.nat(5),
  hourly: fc.nat(30),
  daily: fc.nat(9),
  weekly: fc.nat(5),
  monthly: fc.nat(4),
  yearly: fc.nat(2),
  leastDays: fc.nat(4),
  timeZone: fc.constantFrom("UTC", "America/New_York"),
});
/** Quarters of an hour between snapshots, and whether the destination is available then. */
const history = fc.array(
  fc.record({
    quarters: fc.oneof(fc.integer({ min: 1, max: 90 }), fc.integer({ min: 90, max: 3_000 })),
    isRemoteOnly: fc.boolean(),
  }),
  { minLength: 1, maxLength: 80 },
);

it("every copy in the plan exists, and no lock lasts longer than the plan by more than its initial period", async () => {
  await fc.assert(
    fc.property(someRules, history, (rules, steps) => {
      let atMs = Date.parse("2026-01-01T00:07:00Z");
      const taken: RetentionCandidate[] = [];
      let copies: RetainedCopy[] = [];
      for (const { quarters, isRemoteOnly } of steps) {
        atMs += quarters * 900_000;
        const one = copyOf(atMs, { state: "waiting" });
        taken.push({ ...one, state: "verified", pinned: false });
        copies.push(one);
        if (isRemoteOnly) continue;
        const { spared, wanted } = planMissingCopies(copies, rules, atMs);
        expect(wanted).toEqual([]);
        copies = copies.map((copy) => {
          if (copy.state !== "waiting") return copy;
          if (spared.includes(copy)) return { ...copy, state: "expired" };
          const lockedUntil = computeInitialLockEnd(atMs, { from: atMs, leastDays: rules.leastDays });
          return { ...copy, state: "good", receivedAt: atMs, lockedUntil };
        });
        const going = selectCopiesToDelete(copies, { rules, outliveDays: 0 }, atMs);
        const certain = computeGuaranteedKeepTimes(copies, rules, atMs);
        for (const { lockedUntil, receivedAt } of going)
          expect(lockedUntil ?? 0).toBeLessThanOrEqual(Math.max(atMs, receivedAt + lockMsMin));
        copies = copies.map((copy) => {
          if (going.includes(copy) && (copy.lockedUntil ?? 0) <= atMs) return { ...copy, state: "expired" };
          const until = computeExtendedLockEnd(certain.get(copy.id) ?? 0, copy.lockedUntil, atMs);
          return until === null ? copy : { ...copy, lockedUntil: until };
        });
        const good = new Set(ids(copies.filter(({ state }) => state === "good")));
        const kept = [...planRetention(taken, rules, atMs)].filter(([, reasons]) => reasons.length > 0);
        expect(kept.filter(([id]) => !good.has(id))).toEqual([]);
        expect(good.has(one.id)).toBe(true);
      }
    }),
    { numRuns: 150 },
  );
});
