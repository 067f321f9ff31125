import { expect, it } from "vitest";
import { createTimeFormatters } from "#app/_ui/text/times.ts";
import { toReportDayRange } from "./filtered-days.ts";
import { parseAuditTimeRange } from "./time-range.ts";

it.each([
  ["2026-03-01..2026-03-31", { from: "2026-03-01", to: "2026-03-31" }],
  ["2026-03-05..2026-03-05", { from: "2026-03-05", to: "2026-03-05" }],
  ["2026-02-01..2026-02-28", { from: "2026-02-10", to: "2026-02-28" }],
  ["2026-01-01..2026-01-31", { from: "2026-01-01", to: "2026-01-31" }],
  ["2026-06-30T22:00:00Z..2026-09-30T22:00:00Z", { from: "2026-07-01", to: "2026-09-30" }],
  ["..2026-03-05T13:00:00Z", { from: "2026-02-10", to: "2026-03-05" }],
  ["7d", { from: "2026-12-17" }],
])("with the time filter %s, a report has the days %j", (filter, days) => {
  const nowMs = Date.parse("2026-12-24T04:00:00Z");
  expect(
    toReportDayRange(
      parseAuditTimeRange(filter, nowMs),
      "2026-02-10T09:00:00Z",
      createTimeFormatters("Europe/Berlin", nowMs),
    ),
  ).toEqual(days);
});
