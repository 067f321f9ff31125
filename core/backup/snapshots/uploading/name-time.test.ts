import { expect, it } from "vitest";
import { parseTimeFromFileName } from "./name-time.ts";

const nowMs = Date.UTC(2026, 11, 22);

it.each([
  ["consul-1498098600.snap", "2017-06-22T02:30:00.000Z"],
  ["consul-1498098600187365234.snap", "2017-06-22T02:30:00.000Z"],
  ["backup/1700000000123.snap", "2023-11-14T22:13:20.000Z"],
  ["dc1-2026-03-14T03-05-09Z.snap", "2026-03-14T03:05:09.000Z"],
  ["20260314_0305.snap", "2026-03-14T03:05:00.000Z"],
  ["consul 2026-03-14.snap", "2026-03-14T00:00:00.000Z"],
  ["2026031403.snap", "2026-03-14T03:00:00.000Z"],
  ["1498098600/latest.snap", null],
  ["2026-13-45.snap", null],
  ["consul-9999999999.snap", null],
  ["nightly.snap", null],
])("%s means %s", (name, time) => {
  expect(parseTimeFromFileName(name, nowMs)?.toISOString() ?? null).toBe(time);
});
