import { expect, it } from "vitest";
import { normalizeTimeZone } from "#core/kernel/time/time-zone.ts";
import { createTimeFormatters } from "./times.ts";

const now = Date.parse("2026-10-27T23:30:00Z");
const berlin = createTimeFormatters("Europe/Berlin", now);

it.each([
  ["UTC", "13:07 UTC"],
  ["Europe/Berlin", "27 Oct 14:07 CET"],
  ["Europe/London", "13:07 GMT"],
  ["America/New_York", "09:07 EDT"],
  ["America/Sao_Paulo", "10:07 UTC-3"],
  ["Asia/Kolkata", "27 Oct 18:37 UTC+5:30"],
  ["Etc/Unknown", "13:07 UTC"],
  ["", "13:07 UTC"],
])("in the zone %j, a time is %s", (zone, text) => {
  expect(createTimeFormatters(normalizeTimeZone(zone), now).short("2026-10-27T13:07:00Z")).toBe(text);
});

it("a time has the offset of its own day, and a year only if that differs", () => {
  expect(berlin.title("2025-07-23T02:32:04Z")).toBe("Wed 23 Jul 2025 04:32:04 CEST");
  expect(berlin.exact("2025-12-31T23:00:00Z")).toBe("1 Jan 00:00:00 CET");
  expect([null, "nonsense"].map(berlin.exact)).toEqual(["—", "—"]);
});

it("a list distinguishes the repeated hour at the end of daylight saving time", () => {
  const night = ["24T23:07", "25T00:07", "25T01:07", "25T02:07"].map((at) => `2026-10-${at}Z`);
  expect(night.map(berlin.minute)).toEqual(["01:07", "02:07 CEST", "02:07 CET", "03:07"]);
  expect(berlin.dayHeading(night[0])).toBe("Sun 25 Oct (CEST, then CET)");
  expect(berlin.dayHeading(now)).toBe("Today, Wed 28 Oct (CET)");
});
