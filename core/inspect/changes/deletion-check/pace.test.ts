import { expect, it } from "vitest";
import { hourMs } from "#core/kernel/time/durations.ts";
import { initialCheckPace, isDeletionCheckDue, updatePaceAfterCheck } from "./pace.ts";

/** How many checks of this duration start within ten hours. */
function checks(tookMs: number, isWatched: boolean, records = 1_000_000): number {
  let pace = { ...initialCheckPace, watchedUntilMs: isWatched ? Number.POSITIVE_INFINITY : 0 };
  let count = 0;
  for (let nowMs = 0; nowMs < 10 * hourMs; nowMs += 1_000) {
    if (!isDeletionCheckDue(pace, nowMs)) continue;
    pace = updatePaceAfterCheck(pace, nowMs, { tookMs, records, outcome: "done" });
    count += 1;
  }
  return count;
}

it("checks every minute, and every 15 seconds while a page is open", () => {
  expect([checks(20, false), checks(20, true)]).toEqual([600, 2_400]);
});

it("spends 0.5% of the time on slow checks, and 18 seconds more for an open page", () => {
  expect(checks(2_000, false)).toBe(90);
  expect(checks(2_000, true) - 90).toBeOneOf([9, 10]);
});

it("doesn't check a small datacenter less often because the host is slow", () => {
  expect(checks(5_000, false, 1_000)).toBe(600);
});
