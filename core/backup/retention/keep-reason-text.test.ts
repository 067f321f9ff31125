import { expect, it } from "vitest";
import { explainWhyKept } from "./keep-reason-text.ts";

const until = Date.parse("2027-03-08T00:00:00Z");

it.each<[Parameters<typeof explainWhyKept>[0], string]>([
  [[], "No retention rule keeps it. It will be deleted soon."],
  [[{ by: "daily", until }], "Kept until at least 8 Mar 2027 because of the daily rule."],
  [
    [
      { by: "age", until: until - 9e9 },
      { by: "weekly", until },
    ],
    "Kept until at least 8 Mar 2027 because of the minimum age and the weekly rule.",
  ],
  [[{ by: "last", until: null }], "Kept because of the “Last” rule."],
  [
    [
      { by: "daily", until },
      { by: "newest", until: null },
    ],
    "Kept because it is the latest good snapshot.",
  ],
])("%j reads %s", (reasons, words) => {
  expect(explainWhyKept(reasons)).toBe(words);
});
