import { describe, expect, it } from "vitest";
import { compare, computeMedian, formatSeconds, toFigure, toTable } from "./statistics.ts";

describe("median", () => {
  it("is the middle number, or the mean of the middle two, for any order", () => {
    expect(computeMedian([30, 10, 20])).toBe(20);
    expect(computeMedian([40, 10, 20, 30])).toBe(25);
  });

  it("is NaN without any run", () => {
    expect(computeMedian([])).toBeNaN();
  });
});

describe("compare", () => {
  it("compares each run with the parallel run of the rival, so that a slow minute affects both", () => {
    expect(compare([100, 900, 110], [100, 1_000, 100])).toEqual({ ratio: 1, low: 0.9, high: 1.1 });
  });
});

describe("toFigure", () => {
  const line = { name: "take", ours: [1_000], against: "curl -o", target: 1.05 };

  it("passes at the target and misses above it", () => {
    expect(toFigure({ ...line, rival: [1_000] }).cells.at(-1)).toBe("pass");
    expect(toFigure({ ...line, rival: [900] }).cells.at(-1)).toBe("miss");
  });
});

describe("the output", () => {
  it("shows a range only if there are several runs", () => {
    expect(formatSeconds([1_500])).toBe("1.50 s");
    expect(formatSeconds([1_500, 1_000, 2_000])).toBe("1.50 s (1.00-2.00)");
  });

  it("is a table in Markdown with columns of equal width", () => {
    expect(toTable(["a", "b"], [["long", "x"]])).toEqual(["| a    | b |", "|------|---|", "| long | x |"]);
  });
});
