import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { noRules } from "./names.ts";
import {
  findGuaranteedKeepTime,
  planRetention,
  type RetentionCandidate,
  type RetentionRules,
} from "./plan.ts";

const now = Date.parse("2026-12-19T12:30:00Z");

const snapshot = (takenAt: number, change: Partial<RetentionCandidate> = {}): RetentionCandidate => ({
  id: new Date(takenAt).toISOString(),
  state: "verified",
  takenAt,
  receivedAt: takenAt,
  pinned: false,
  isProven: false,
  ...change,
});
const at = (text: string, change: Partial<RetentionCandidate> = {}) => snapshot(Date.parse(text), change);
const keptOf = (all: readonly RetentionCandidate[], rules: Partial<RetentionRules>, atMs = now): string[] =>
  [...planRetention(all, { ...noRules, ...rules }, atMs)].flatMap(([id, reasons]) =>
    reasons.length > 0 ? [id] : [],
  );
const reasonsOf = (
  all: readonly RetentionCandidate[],
  one: RetentionCandidate,
  rules: Partial<RetentionRules> = {},
) =>
  planRetention(all, { ...noRules, ...rules }, now)
    .get(one.id)
    ?.map(({ by }) => by);

describe("the rules", () => {
  const hourly = Array.from({ length: 24 * 70 }, (_, index) => snapshot(now - index * hourMs));

  it.each([
    [{ last: 5 }, 5],
    [{ hourly: 48 }, 48],
    [{ daily: 30 }, 30],
    [{ weekly: 4 }, 4],
    [{ monthly: 12 }, 3],
    [{ yearly: 2 }, 1],
    // The last 24 include the latest of today and of yesterday.
    [{ last: 24, daily: 7 }, 24 + 5],
  ])("%o keep %i of 70 days of hourly snapshots", (rules, count) => {
    expect(keptOf(hourly, rules)).toHaveLength(count);
  });

  it("keep the latest of each period in their time zone", () => {
    const all = [at("2026-12-18T22:30Z"), at("2026-12-18T23:30Z"), at("2026-12-19T10:00Z")];
    const kept = (timeZone: string) => keptOf(all, { daily: 2, timeZone }).map((id) => id.slice(8, 13));
    expect(kept("UTC")).toEqual(["18T23", "19T10"]);
    expect(kept("Europe/Berlin")).toEqual(["18T22", "19T10"]);
  });

  it("give the earliest time at which a snapshot can be deleted", () => {
    const one = at("2026-12-13T08:00Z");
    const all = [one, snapshot(now)];
    const reasons = planRetention(
      all,
      { ...noRules, daily: 30, weekly: 8, timeZone: "Europe/Berlin" },
      now,
    ).get(one.id);
    expect(reasons?.map(({ by, until }) => [by, new Date(until ?? 0).toISOString()])).toEqual([
      ["daily", "2027-01-11T23:00:00.000Z"],
      ["weekly", "2027-01-31T23:00:00.000Z"],
    ]);
  });

  it("guarantee to keep a snapshot once its period is over, or while it is below the minimum age", () => {
    const [night, evening] = [at("2026-12-18T02:00Z"), at("2026-12-18T23:00Z")];
    const certain = (one: RetentionCandidate, some: Partial<RetentionRules>, atMs = now) => {
      const until = findGuaranteedKeepTime(
        planRetention([night, evening], { ...noRules, ...some }, atMs).get(one.id) ?? [],
      );
      return until === null ? null : new Date(until).toISOString();
    };
    expect(certain(evening, { daily: 7 })).toBe("2026-12-25T00:00:00.000Z");
    // A snapshot started before midnight may still finish.
    expect(certain(evening, { daily: 7 }, Date.parse("2026-12-19T00:30Z"))).toBeNull();
    expect(certain(night, { daily: 7 })).toBeNull();
    expect(certain(evening, { last: 7, monthly: 1 })).toBeNull();
    expect(certain(night, { leastDays: 3, daily: 1 })).toBe("2026-12-21T02:00:00.000Z");
  });

  it("count periods that have a snapshot, so that a pause deletes nothing", () => {
    const all = [at("2026-01-05T00:00Z"), at("2026-01-06T00:00Z"), at("2026-01-07T00:00Z")];
    expect(keptOf(all, { daily: 3 })).toHaveLength(3);
  });

  it("prefer a verified snapshot to a newer stale one of the same period", () => {
    const good = at("2026-12-10T08:00Z");
    const stale = at("2026-12-10T09:00Z", { state: "stale" });
    const alone = at("2026-12-11T09:00Z", { state: "stale" });
    expect(keptOf([good, stale, alone, snapshot(now)], { daily: 9 })).toEqual([
      good.id,
      alone.id,
      snapshot(now).id,
    ]);
  });
});

describe("whatever the rules say", () => {
  const old = at("2026-01-05T00:00Z");
  const newest = at("2026-12-01T00:00Z");

  it("the latest verified one, the latest proven one, pinned ones and damaged ones stay", () => {
    const proven = at("2026-02-01T00:00Z", { isProven: true });
    const provenBefore = at("2026-01-01T00:00Z", { isProven: true });
    const pinned = at("2025-02-01T00:00Z", { pinned: true });
    const damaged = at("2026-03-01T00:00Z", { state: "corrupt" });
    const all = [old, newest, proven, provenBefore, pinned, damaged];
    expect(keptOf(all, {}).sort()).toEqual([newest.id, proven.id, pinned.id, damaged.id].sort());
  });

  it("snapshots newer than any good one stay, and so do those below the minimum age", () => {
    const stale = at("2026-12-02T00:00Z", { state: "stale" });
    const ahead = snapshot(now + dayMs);
    expect(reasonsOf([newest, stale], stale)).toEqual(["alone"]);
    expect(reasonsOf([newest, ahead], ahead)).toContain("ahead");
    expect(reasonsOf([newest, ahead], newest)).toEqual(["newest"]);
  });

  it("the minimum age counts from a snapshot's arrival, so that an old archive can be uploaded", () => {
    const uploaded = at("2020-01-01T00:00Z", { receivedAt: now - dayMs });
    expect(reasonsOf([newest, uploaded], uploaded, { leastDays: 2 })).toEqual(["age"]);
    expect(reasonsOf([newest, uploaded], uploaded, { leastDays: 1 })).toEqual([]);
  });
});

const rules = fc.record({
  last: fc.nat(6),
  hourly: fc.nat(30),
  daily: fc.nat(9),
  weekly: fc.nat(5),
  monthly: fc.nat(4),
  yearly: fc.nat(2),
  leastDays: fc.nat(2),
  timeZone: fc.constantFrom("UTC", "America/New_York", "Asia/Kolkata"),
});
/** Time between snapshots in quarters of an hour, with pauses. */
const steps = fc.array(fc.oneof(fc.integer({ min: 1, max: 90 }), fc.integer({ min: 90, max: 4_000 })), {
  minLength: 1,
  maxLength: 120,
});

it("a snapshot stays at least until its certain date, whatever happens later", async () => {
  await fc.assert(
    fc.property(rules, steps, (some, quarters) => {
      let atMs = Date.parse("2026-01-01T00:07:00Z");
      let left: RetentionCandidate[] = [];
      const promised = new Map<string, number>();
      for (const quarter of quarters) {
        atMs += quarter * 900_000;
        left.push(snapshot(atMs));
        const judged = planRetention(left, some, atMs);
        const kept = left.filter(({ id }) => (judged.get(id)?.length ?? 0) > 0);
        const gone = left.filter((one) => !kept.includes(one));
        for (const { id } of gone) expect(promised.get(id) ?? 0).toBeLessThanOrEqual(atMs);
        for (const { id } of kept)
          promised.set(
            id,
            Math.max(promised.get(id) ?? 0, findGuaranteedKeepTime(judged.get(id) ?? []) ?? 0),
          );
        left = kept;
      }
    }),
    { numRuns: 150 },
  );
});

it("deleting after each snapshot has the same result as deleting once at the end", async () => {
  await fc.assert(
    fc.property(rules, steps, (some, quarters) => {
      let atMs = Date.parse("2026-01-01T00:07:00Z");
      const all: RetentionCandidate[] = [];
      let left: RetentionCandidate[] = [];
      for (const quarter of quarters) {
        atMs += quarter * 900_000;
        all.push(snapshot(atMs));
        left.push(snapshot(atMs));
        const kept = new Set(keptOf(left, some, atMs));
        left = left.filter(({ id }) => kept.has(id));
      }
      expect(left.map(({ id }) => id)).toEqual(keptOf(all, some, atMs));
    }),
    { numRuns: 150 },
  );
});

describe("an upload", () => {
  it("stays beside the snapshot that Snapkeep took earlier on that day", () => {
    const history = [at("2026-12-18T02:00Z"), at("2026-12-18T20:00Z", { isUpload: true }), snapshot(now)];
    expect(keptOf(history, { daily: 2 })).toHaveLength(3);
  });

  it("never displaces a snapshot that Snapkeep took, and is kept whenever such a snapshot would be", async () => {
    const entries = fc.uniqueArray(fc.tuple(fc.nat(24 * 20), fc.boolean()), {
      selector: ([hours]) => hours,
      maxLength: 30,
    });
    const counts = fc.record({ last: fc.nat(3), hourly: fc.nat(3), daily: fc.nat(3), weekly: fc.nat(2) });
    await fc.assert(
      fc.property(entries, counts, (ages, rules) => {
        const history = ages.map(([hours, isUpload]) => snapshot(now - hours * hourMs, { isUpload }));
        const withoutUploads = keptOf(
          history.filter(({ isUpload }) => !isUpload),
          rules,
        );
        const asIfTaken = keptOf(
          history.map((candidate) => ({ ...candidate, isUpload: false })),
          rules,
        );
        expect(new Set(keptOf(history, rules))).toEqual(new Set([...withoutUploads, ...asIfTaken]));
      }),
    );
  });
});
