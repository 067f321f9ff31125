import { expect, it, vi } from "vitest";
import { memoize } from "./once-per-key.ts";

it("a memoized function runs once for each key, also if its result is null", () => {
  const calculate = vi.fn((key: string | null) => key);
  expect(["a", null, "a", null].map(memoize(calculate))).toEqual(["a", null, "a", null]);
  expect(calculate.mock.calls).toEqual([["a"], [null]]);
});
