import { afterEach, expect, it, vi } from "vitest";
import { createLogger } from "#core/kernel/logger.ts";
import type { AuditedAction } from "#core/kernel/operations/operation.ts";
import { hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { createRefusalSummarizer } from "./refusal-summarizer.ts";

afterEach(() => void vi.useRealTimers());

it("a loop of refusals gets a summary every ten minutes, loses no count to a failed write, and ends after a pause", async () => {
  vi.useFakeTimers({ now: Date.parse("2027-03-01T12:00:00Z") });
  const summaries: unknown[] = [];
  let isFull = true;
  const repeats = createRefusalSummarizer({
    audit: {
      write: async (_, __, detail) => (isFull ? Promise.reject(new Error("full")) : summaries.push(detail)),
    },
    clock: { nowMs: () => Date.now(), monotonicMs: () => Date.now() },
    log: createLogger("silent"),
  });
  const refuse = (tokenId = "k-1", action = "snapshot.take") => {
    const subject = { action, caller: { kind: "token", tokenId } } as AuditedAction;
    return repeats.count({ subject, outcome: "denied", detail: "No." });
  };
  repeats.start();
  expect(Array.from({ length: 60 }, () => refuse()).filter((text) => text !== null)).toHaveLength(50);
  expect([refuse("k-2"), refuse("k-1", "snapshot.delete")]).toEqual(["No.", "No."]);
  await vi.advanceTimersByTimeAsync(11 * minuteMs);
  isFull = false;
  expect(refuse()).toBeNull();
  await vi.advanceTimersByTimeAsync(2 * hourMs);
  expect(summaries).toEqual([
    "Summary of 11 more requests from 2027-03-01T12:00:00Z to 2027-03-01T12:11:00Z. The last one: No.",
  ]);
  expect(refuse()).toBe("No.");
  await repeats.stop();
});
