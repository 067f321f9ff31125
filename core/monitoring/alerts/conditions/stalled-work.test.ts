import { expect, it } from "vitest";
import { hasMoreStalledTasks } from "./stalled-work.ts";

const reworded = (reasons: string) => ({ title: "Other words.", detail: "", reasons });

it.each([
  ["the same workers", "copies,retention", false],
  ["fewer workers", "retention", false],
  ["another worker", "copies,schedules", true],
])("judges a reworded alert about %s", (_, reasons, isSentAgain) => {
  expect(hasMoreStalledTasks(reworded(reasons), reworded("retention,copies"))).toBe(isSentAgain);
});
