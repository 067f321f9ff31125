import { expect, it } from "vitest";
import { computeValueTicks, createLogSizeScale } from "./value-axis.ts";

it.each([
  ["size", [9_000, 58_000], "0 B, 20 KB, 40 KB, 60 KB"],
  ["size", [1_200_000, 1_200_010], "1.19 MB, 1.195 MB, 1.2 MB, 1.205 MB, 1.21 MB"],
  ["duration", [800, 1_300], "0 ms, 500 ms, 1 s, 1.5 s"],
  ["duration", [130_000], "0 ms, 1 min, 2 min, 3 min"],
  ["staleness", [0, 0], "0 ms, 1 ms"],
  ["staleness", [], ""],
] as const)("the axis of %s encloses %j with round values", (measure, values, labels) => {
  const points = values.map((value) => ({ atMs: 0, value }));
  expect(
    computeValueTicks(points, measure)
      .map(({ label }) => label)
      .join(", "),
  ).toBe(labels);
});

it("an eightfold growth fills most of a compact lane that also has a peak", () => {
  const points = [6_000, 120_000, 48_000].map((value) => ({ atMs: 0, value }));
  const share = createLogSizeScale(points, [0, 1]);
  expect(share(48_000) - share(6_000)).toBeGreaterThan(2 / 3);
});
