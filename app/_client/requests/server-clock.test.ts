import { afterEach, expect, it, vi } from "vitest";
import { syncWithServerTime, toServerMs } from "./server-clock.ts";

afterEach(() => void vi.useRealTimers());

it("a slow answer changes nothing, and a wrong clock is corrected in both directions", () => {
  vi.useFakeTimers({ now: 100_000 });
  const nowAfter = (serverMs: number, askedMs: number): number => {
    syncWithServerTime(serverMs, askedMs);
    return toServerMs(Date.now());
  };
  expect(nowAfter(81_000, 80_000)).toBe(100_000);
  expect(nowAfter(5_000, 99_990)).toBe(5_010);
  expect(nowAfter(900_000, 99_990)).toBe(900_000);
});
