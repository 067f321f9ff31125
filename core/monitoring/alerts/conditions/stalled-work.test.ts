import { expect, it } from "vitest";
import { hasMoreReasons } from "./condition-text.ts";

const reworded = (reasons: string) => ({ title: "Other words.", detail: "", reasons });

it.each([
  ["the same workers", "copies,retention", false],
  ["fewer workers", "retention", false],
  ["another worker", "copies,schedules", true],
])("judges a reworded alert about %s", (_, reasons, isSentAgain) => {
  expect(hasMoreReasons(reworded(reasons), reworded("retention,copies"))).toBe(isSentAgain);
});
