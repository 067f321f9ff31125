import { expect, it } from "vitest";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { explainRetentionDeletion } from "./deletion-reason.ts";
import { forecastDeletions } from "./forecast.ts";
import { noRules } from "./names.ts";
import { planRetention, type RetentionCandidate, type RetentionRules } from "./plan.ts";

const now = Date.parse("2026-07-23T03:14:00Z");

function taken(at: string | number, change: Partial<RetentionCandidate> = {}) {
  const takenAt = new Date(at).getTime();
  return {
    id: new Date(takenAt).toISOString().slice(5, 16),
    state: "verified" as const,
    takenAt,
    receivedAt: takenAt,
    pinned: false,
    isProven: false,
    nowByItsClock: now,
    ...change,
  };
}

/** One per hour at :32, without those that the rules have deleted. */
function hourly(hours: number, rules: RetentionRules) {
  const all = Array.from({ length: hours }, (_, ago) =>
    taken(Date.parse("2026-07-23T02:32Z") - ago * hourMs),
  );
  const reasons = planRetention(all, rules, now);
  return all.filter(({ id }) => (reasons.get(id)?.length ?? 0) > 0);
}
const runs = Array.from({ length: 24 }, (_, hour) => Date.parse("2026-07-23T03:32Z") + hour * hourMs);
const coming = { now, until: now + dayMs, runs, most: 3 };

it("predicts that each snapshot is deleted at the run that replaces it", () => {
  const rules = { ...noRules, hourly: 48, daily: 30 };
  const { ids, first } = forecastDeletions(hourly(24 * 60, rules), rules, coming);
  expect(first.map(({ id, at }) => `${id} goes at ${new Date(at).toISOString().slice(5, 16)}`)).toEqual([
    "07-21T03:32 goes at 07-23T03:32",
    "07-21T04:32 goes at 07-23T04:32",
    "07-21T05:32 goes at 07-23T05:32",
  ]);
  // The last one of a day stays for that day, and each new day deletes the oldest.
  expect(ids).toHaveLength(24);
  expect(forecastDeletions(hourly(24 * 60, rules), rules, { ...coming, before: first[2]?.at ?? 0 })).toEqual({
    ids,
    first: first.slice(0, 2),
  });
});

it("predicts the same as applying the rules at each point in time", () => {
  for (const rules of [
    { ...noRules, last: 5 },
    { ...noRules, last: 3, hourly: 12, daily: 7, weekly: 4 },
    { ...noRules, hourly: 6, leastDays: 2 },
    { ...noRules, leastDays: 1, timeZone: "Asia/Kolkata" },
  ]) {
    const kept = hourly(24 * 40, rules);
    const { ids, first } = forecastDeletions(kept, rules, { ...coming, most: 1_000 });
    const moments = [now, ...runs, ...kept.map(({ takenAt }) => takenAt + rules.leastDays * dayMs)]
      .filter((time) => time >= now && time <= coming.until)
      .sort((a, b) => a - b);
    const slow = new Map<string, number>();
    for (const time of moments) {
      const there = [...kept, ...runs.filter((run) => run <= time).map((run) => taken(run))];
      const reasons = planRetention(
        there.map((one) => ({ ...one, nowByItsClock: time })),
        rules,
        time,
      );
      for (const { id } of kept) if (reasons.get(id)?.length === 0 && !slow.has(id)) slow.set(id, time);
    }
    expect(new Map(first.map(({ id, at }) => [id, at]))).toEqual(slow);
    expect(ids).toHaveLength(slow.size);
  }
});

it("without further runs, snapshots only expire by age, and the latest good one stays", () => {
  const rules = { ...noRules, leastDays: 1 };
  const kept = [taken("2026-07-22T04:00Z"), taken("2026-07-22T05:00Z")];
  expect(forecastDeletions(kept, rules, { ...coming, runs: [] })).toEqual({
    ids: ["07-22T04:00"],
    first: [{ id: "07-22T04:00", at: Date.parse("2026-07-23T04:00Z") }],
  });
  expect(forecastDeletions(kept, { ...noRules, last: 2 }, { ...coming, runs: [] })).toEqual({
    ids: [],
    first: [],
  });
});

it("explains why no rule keeps a snapshot", () => {
  const good = Array.from({ length: 24 * 60 }, (_, ago) => Date.parse("2026-07-23T03:32Z") - ago * hourMs);
  const why = (at: string, rules: Partial<RetentionRules>, state: RetentionCandidate["state"] = "verified") =>
    explainRetentionDeletion(taken(at, { state }), { ...noRules, ...rules }, good);
  expect(why("2026-07-21T03:32Z", { last: 24, hourly: 48, daily: 30 })).toBe(
    "Not among the latest 48 hourly snapshots, and another one is kept for that day",
  );
  expect(why("2026-07-21T03:32Z", { last: 24 })).toBe("Retention keeps only the latest 24 snapshots");
  expect(why("2026-06-22T23:32Z", { daily: 30 })).toBe("Retention keeps only the latest 30 daily snapshots");
  expect(why("2026-07-21T03:32Z", { leastDays: 2 })).toBe("Retention keeps snapshots for 2 days");
  expect(why("2026-07-21T03:40Z", { hourly: 48 }, "stale")).toBe("Another snapshot is kept for that hour");
});

it("the latest snapshot without a loss expires, unless a later one has lost records", () => {
  const rules = { ...noRules, last: 2 };
  const [whole, later] = [taken(now - hourMs, { lacksNone: true }), taken(now)];
  expect(forecastDeletions([whole], rules, coming).first).toEqual([{ id: whole.id, at: runs[1] }]);
  expect(forecastDeletions([whole, later], rules, coming).ids).toEqual([later.id]);
});
