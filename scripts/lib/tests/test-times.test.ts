import { expect, it } from "vitest";
import { listPlaywrightTimes, listVitestTimes, selectSlowest } from "./test-times.ts";

it("reports the time of each test file, by its path in the checkout", () => {
  const report = { testResults: [{ name: "/repo/core/a.test.ts", startTime: 1_000, endTime: 3_500 }] };
  expect(listVitestTimes(report, "/repo")).toEqual([{ name: "core/a.test.ts", durationMs: 2_500 }]);
});

it("adds up all tries of a browser test's file, those of inner groups included", () => {
  const specOf = (...durations: number[]) => ({
    title: "a test",
    tests: [{ results: durations.map((duration) => ({ duration })) }],
  });
  const suites = [
    { title: "take.spec.ts", specs: [specOf(5, 7)], suites: [{ title: "a group", specs: [specOf(11)] }] },
  ];
  expect(listPlaywrightTimes({ suites })).toEqual([{ name: "take.spec.ts", durationMs: 23 }]);
});

it("puts the slowest first, and leaves out a file that never ran", () => {
  const files = [3, Number.NaN, 9, 1].map((durationMs, at) => ({ name: String(at), durationMs }));
  expect(selectSlowest(files, 2).map(({ name }) => name)).toEqual(["2", "0"]);
});
