import { expect, it } from "vitest";
import { whyWords } from "./words.ts";

const until = Date.parse("2027-03-08T00:00:00Z");

it.each<[Parameters<typeof whyWords>[0], string]>([
  [[], "No retention rule keeps it. It will be deleted soon."],
  [[{ by: "daily", until }], "Kept until at least 8 Mar 2027 because it is the snapshot of its day."],
  [
    [
      { by: "age", until: until - 9e9 },
      { by: "weekly", until },
    ],
    "Kept until at least 8 Mar 2027 because it is younger than the minimum age and the snapshot of its week.",
  ],
  [[{ by: "last", until: null }], "Kept because it is one of the latest snapshots."],
  [
    [
      { by: "daily", until },
      { by: "newest", until: null },
    ],
    "Kept because it is the latest good snapshot.",
  ],
])("%j reads %s", (reasons, words) => {
  expect(whyWords(reasons)).toBe(words);
});
