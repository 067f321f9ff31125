import { hourMs } from "#core/kernel/time/durations.ts";

type TidyCase = [verb: "deletes" | "keeps", what: string, name: string, laterMs: number];

/**
 * What each driver with the prefix `snapkeep/` does with an object when it cleans up everything from before now +
 * `laterMs`.
 */
export const tidyCases: TidyCase[] = [
  ["deletes", "an old test object", "snapkeep/test-1", hourMs],
  ["keeps", "a recent test object", "snapkeep/test-1", -hourMs],
  ["keeps", "a copy", "snapkeep/prod/one.snap", hourMs],
  ["keeps", "a test object outside the prefix", "test-1", hourMs],
];
