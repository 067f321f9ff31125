import { expect, it } from "vitest";
import { parseHistoryTimeRange } from "./range.ts";

const now = Date.parse("2026-07-23T03:14:22Z");

it("a preset begins at a full hour, so that its key stays the same for an hour", () => {
  const morning = parseHistoryTimeRange("14d", now);
  expect(morning).toEqual({ fromMs: Date.parse("2026-07-09T03:00:00Z"), toMs: null });
  expect(parseHistoryTimeRange("14d", now + 20 * 60_000)).toEqual(morning);
});

it("a date range includes all of its last day", () => {
  const range = parseHistoryTimeRange("2026-07-09..2026-07-10", now);
  expect(range).toEqual({
    fromMs: Date.parse("2026-07-09T00:00:00Z"),
    toMs: Date.parse("2026-07-11T00:00:00Z"),
  });
});

it("an invalid range means any time", () => {
  for (const text of ["", "soon", "2026-07-10..2026-07-09", "2026-13-40..2026-13-41"]) {
    expect(parseHistoryTimeRange(text, now)).toBeNull();
  }
});
