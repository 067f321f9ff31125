import { expect, it } from "vitest";
import { cronFor } from "./names.ts";

it.each([
  [5, "*/2 * * * *"],
  [60, "*/30 * * * *"],
  [6 * 60, "37 1,4,7,10,13,16,19,22 * * *"],
  [24 * 60, "37 1,13 * * *"],
  [7 * 24 * 60, "37 13 * * *"],
  [120, "37 * * * *"],
])("an objective of %d minutes is met by %s", (minutes, cron) => {
  expect(cronFor(minutes, 37)).toBe(cron);
});
