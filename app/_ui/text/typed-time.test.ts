import { expect, it } from "vitest";
import { createTimeFormatters } from "./times.ts";
import { parseTypedTime } from "./typed-time.ts";

// It is already Thursday in Berlin.
const berlin = createTimeFormatters("Europe/Berlin", Date.parse("2026-10-28T23:30:00Z"));

it.each([
  ["Tuesday 14:00", "2026-10-27T13:00Z"],
  ["tue, at 2:00 PM", "2026-10-27T13:00Z"],
  ["Friday 14:00", "2026-10-23T12:00Z"],
  ["Thursday 0:10", "2026-10-28T23:10Z"],
  ["27 Oct 14:00", "2026-10-27T13:00Z"],
  ["2026-10-27T14:00:00+01:00", "2026-10-27T13:00Z"],
  ["yesterday 14:00", "2026-10-28T13:00Z"],
  ["0:10", "2026-10-28T23:10Z"],
  ["0:30:40", "2026-10-28T23:30:40Z"],
  ["0:31", "2026-10-27T23:31Z"],
  ["23:50", "2026-10-28T22:50Z"],
  ["23:50 UTC", "2026-10-27T23:50Z"],
  ["Thursday 23:50", "2026-10-22T21:50Z"],
  ["today 23:50", "2026-10-29T22:50Z"],
  ["23:10 UTC", "2026-10-28T23:10Z"],
  ["Tue 27 Oct 14:00:05 CET", "2026-10-27T13:00:05Z"],
  ["December 24 14:00", "2025-12-24T13:00Z"],
  ["27.10.2026 14:00", "2026-10-27T13:00Z"],
  ["2026-10-27T14:00:01.250-0500", "2026-10-27T19:00:01.250Z"],
  ["2026-10-27 14:00 UTC+5:30", "2026-10-27T08:30Z"],
  ["\ufeff 2026\u201110\u201127\u00a0 7:05 utc\r\n", "2026-10-27T07:05Z"],
  ["2026-10-25 02:30", "2026-10-25T00:30Z"],
  ["2026-10-25 02:30 cet", "2026-10-25T01:30Z"],
])("%j is %s", (typed, at) => {
  expect(parseTypedTime(typed, berlin, "past")).toMatchObject({ kind: "time", atMs: Date.parse(at) });
});

it.each([
  "",
  "soon",
  "month",
  "2026-02-30",
  "0026-01-01",
  "10/11/2026",
  "25:00",
  "14:60",
  "14:00 PST",
  "14:00 CEST",
])("%j is rejected as a time", (typed) =>
  expect(parseTypedTime(typed, berlin, "past")).toEqual({ kind: "invalid" }),
);

it.each([
  ["Tuesday 22:00", "2026-11-03T21:00Z"],
  ["2 Jan 22:00", "2027-01-02T21:00Z"],
])("in a plan, %j is %s", (typed, at) => {
  expect(parseTypedTime(typed, berlin, "future")).toMatchObject({ atMs: Date.parse(at) });
});

it("a day without a midnight starts when the clocks jump", () => {
  const day = parseTypedTime("2026-09-06", createTimeFormatters("America/Santiago", 0), "past");
  expect(day).toMatchObject({ atMs: Date.parse("2026-09-06T04:00Z") });
});
