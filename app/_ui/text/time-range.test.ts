import { describe, expect, it } from "vitest";
import { calendarName, calendarSpans, parseDays } from "./time-range.ts";

const nameOf = (text: string) => {
  const range = parseDays(text);
  return range === null ? null : calendarName(range);
};

describe("months and quarters", () => {
  it("are offered as the days that they have, over the turn of a year", () => {
    expect(calendarSpans(Date.parse("2027-01-15T12:00:00Z"))).toMatchObject([
      { value: "2027-01-01..2027-01-31", label: "January 2027" },
      { value: "2026-12-01..2026-12-31", label: "December 2026" },
      { value: "2027-01-01..2027-03-31", label: "Q1 2027" },
      { value: "2026-10-01..2026-12-31", label: "Q4 2026" },
    ]);
  });

  it("are named if the range matches exactly", () => {
    expect(nameOf("2026-10-01..2026-12-31")).toBe("Q4 2026");
    expect(nameOf("2028-02-01..2028-02-29")).toBe("February 2028");
    expect(nameOf("2026-11-01..2027-01-31")).toBeNull();
    expect(nameOf("2026-10-02..2026-10-31")).toBeNull();
  });
});
