import { expect, it } from "vitest";
import { createAddressPace } from "./address-pace.ts";

/** Tries to write at each step of half a minute, and returns the times at which that was allowed. */
function writeSteps(pace: ReturnType<typeof createAddressPace>, stepMs: number, isUrgent: boolean): number[] {
  const writtenMs: number[] = [];
  for (let nowMs = 0; nowMs < 30_000; nowMs += stepMs) {
    if (pace.computeWaitMs(nowMs, isUrgent) > 0) continue;
    pace.noteWrite(nowMs);
    writtenMs.push(nowMs);
  }
  return writtenMs;
}

it.each([1, 33, 60, 150, 210])("a step every %i ms needs at most 90 of WebKit's 100 changes", (stepMs) => {
  for (const isUrgent of [false, true]) {
    const writtenMs = writeSteps(createAddressPace(), stepMs, isUrgent);
    const counts = writtenMs.map((from) => writtenMs.filter((ms) => ms >= from && ms < from + 10_000).length);
    expect(2 * Math.max(...counts)).toBeLessThanOrEqual(90);
    expect(writtenMs.at(-1)).toBeGreaterThan(20_000);
  }
});

it("a held key delays the address by at most 400 ms, and an urgent write not at all", () => {
  const pace = createAddressPace();
  expect(pace.computeWaitMs(0, false)).toBeLessThanOrEqual(0);
  writeSteps(pace, 33, false);
  expect(pace.computeWaitMs(30_000, false)).toBeLessThanOrEqual(400);
  expect(pace.computeWaitMs(30_000, true)).toBe(0);
});
