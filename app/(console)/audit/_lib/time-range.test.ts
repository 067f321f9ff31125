import { describe, expect, it } from "vitest";
import { parseAuditTimeRange, timePresets, timeStepMs } from "./time-range.ts";

const now = Date.parse("2026-07-23T03:14:22Z");
const iso = (ms: number | null | undefined) =>
  ms === null || ms === undefined ? null : new Date(ms).toISOString();

describe("a time range that ends now", () => {
  it("covers at least the named period, for every preset", () => {
    for (const { value, hours } of timePresets) {
      const range = parseAuditTimeRange(value, now);
      expect(range?.toMs).toBeNull();
      expect(now - (range?.fromMs ?? 0)).toBeGreaterThanOrEqual(hours * 3_600_000);
      expect(now - (range?.fromMs ?? 0)).toBeLessThan(hours * 3_600_000 + timeStepMs);
    }
  });

  it("stays the same while the clock ticks", () => {
    expect(parseAuditTimeRange("24h", now + 30_000)).toEqual(parseAuditTimeRange("24h", now));
  });
});

describe("a date range", () => {
  it("includes all of its first and last day", () => {
    const range = parseAuditTimeRange("2026-07-09..2026-07-10", now);
    expect(iso(range?.fromMs)).toBe("2026-07-09T00:00:00.000Z");
    expect(iso(range?.toMs)).toBe("2026-07-11T00:00:00.000Z");
  });

  it("is ignored if it is invalid", () => {
    for (const text of ["", "5y", "2026-07-10..2026-07-09", "2026-13-01..2026-13-02", "2026-07-09"]) {
      expect(parseAuditTimeRange(text, now), text).toBeNull();
    }
  });
});
