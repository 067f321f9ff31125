import { expect, it } from "vitest";
import { parseStart } from "./silence-start.ts";

it.each([
  ["2027-03-01 22:00", "2027-03-01T22:00:00.000Z"],
  ["\ufeff 2027-03-01\u00a0 7:05 utc\r\n", "2027-03-01T07:05:00.000Z"],
  ["\u200e2027\u201103\u201101 22:00", "2027-03-01T22:00:00.000Z"],
  ["2027-03-01T22:00:00Z", "2027-03-01T22:00:00.000Z"],
  ["2027-03-01T22:00+02:00", null],
  ["2027-02-30 22:00", null],
  ["2027-03-01 25:00", null],
  ["22:00", null],
])("the start %j of a silence is %j", (typed, start) => {
  expect(parseStart(typed)).toBe(start);
});
