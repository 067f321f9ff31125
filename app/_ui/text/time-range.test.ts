import { expect, it } from "vitest";
import {
  describeTimeRange,
  formatUrlTimeRange,
  listRecentCalendarSpans,
  parseUrlTimeRange,
} from "./time-range.ts";
import { createTimeFormatters } from "./times.ts";
import { parseTypedRange, toRangeTexts } from "./typed-range.ts";

const berlin = createTimeFormatters("Europe/Berlin", Date.parse("2026-10-29T12:00:00Z"));

it("the current and previous month and quarter are offered as date ranges, also in January", () => {
  expect(listRecentCalendarSpans(createTimeFormatters("UTC", Date.parse("2027-01-15T12:00:00Z")))).toEqual([
    { value: "2027-01-01..2027-01-31", label: "January 2027" },
    { value: "2026-12-01..2026-12-31", label: "December 2026" },
    { value: "2027-01-01..2027-03-31", label: "Q1 2027" },
    { value: "2026-10-01..2026-12-31", label: "Q4 2026" },
  ]);
});

it.each([
  ["", "Tuesday 14:00", "..2026-10-27T13:00:00Z", "before 27 Oct 14:00 CET"],
  ["", "Tuesday 01:00", "..2026-10-26", "before 27 Oct 01:00 CET"],
  ["", "Sunday 02:30 CET", "..2026-10-25T01:30:00Z", "before 25 Oct 02:30 CET"],
  ["9:00:30", " ", "2026-10-29T08:00:30Z..", "since 09:00:30 CET"],
  ["Sunday", "Sunday", "2026-10-24T22:00:00Z..2026-10-25T23:00:00Z", "25 Oct"],
  ["2026-10-01", "2026-12-31", "2026-09-30T22:00:00Z..2026-12-31T23:00:00Z", "Q4 2026"],
  ["2026-10-02", "2026-10-31", "2026-10-01T22:00:00Z..2026-10-31T23:00:00Z", "2 Oct to 31 Oct"],
])("from %j to %j is %s in the address, and the fields show it again", (from, to, address, words) => {
  const { range } = parseTypedRange({ from, to }, berlin);
  expect(range && [formatUrlTimeRange(range), describeTimeRange(range, berlin)]).toEqual([address, words]);
  expect(parseUrlTimeRange(address)).toEqual(range);
  expect(parseTypedRange(toRangeTexts(range, berlin), berlin).range).toEqual(range);
});

it.each([
  ["23:50", "0:05", "2026-10-28T22:50:00Z..2026-10-28T23:05:00Z"],
  ["9:00", "17:00", "2026-10-29T08:00:00Z..2026-10-29T16:00:00Z"],
  ["9:00", "9:00", "2026-10-29T08:00:00Z..2026-10-30T08:00:00Z"],
  ["2026-10-01 14:00", "15:00", "2026-10-01T12:00:00Z..2026-10-01T13:00:00Z"],
  ["Monday 9:00", "Friday 17:00", "2026-10-26T08:00:00Z..2026-10-30T16:00:00Z"],
  ["Sunday 02:30", "02:15", "2026-10-25T00:30:00Z..2026-10-25T01:15:00Z"],
  ["Monday 9:00", "yesterday 9:00", "2026-10-26T08:00:00Z..2026-10-28T08:00:00Z"],
])("from %j, a To without a date is the next such time: %j is %s", (from, to, address) => {
  expect(parseTypedRange({ from, to }, berlin).range).toEqual(parseUrlTimeRange(address));
});

it.each([
  ["", "", "One field is enough"],
  ["soon", "today", "Enter a time like"],
  ["today", "yesterday", "From must be before To"],
  ["", "2026-03-29 02:30", "2026-03-29 02:30 doesn't exist"],
])("from %j to %j is refused: %s", (from, to, why) => {
  expect(parseTypedRange({ from, to }, berlin)).toEqual({ range: null, hint: expect.stringContaining(why) });
});
