import { expect, it } from "vitest";
import { hasMoreStalledTasks } from "./stalled-work.ts";

const reworded = (reasons: string) => ({ title: "Other words.", detail: "", reasons });
const released = {
  title: "Snapkeep can't copy snapshots to destinations.",
  detail: "It also can't apply retention rules.",
};

it.each([
  ["the same workers", "copies,retention", false],
  ["fewer workers", "retention", false],
  ["another worker", "copies,schedules", true],
])("judges a reworded alert about %s, also after a message of 1.4", (_, reasons, isSentAgain) => {
  for (const sent of [reworded("retention,copies"), released])
    expect(hasMoreStalledTasks(reworded(reasons), sent)).toBe(isSentAgain);
});
