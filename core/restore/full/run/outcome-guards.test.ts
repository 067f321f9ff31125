import { expect, it } from "vitest";
import type { RestoreRecord } from "../store.ts";
import { fromThrown, isProvenBefore } from "./outcome-words.ts";

it.each([
  ["it ended with the data from before", true, {}],
  ["it hasn't ended", false, { finishedAt: null }],
  ["it ended with other data", false, { verdict: "neither" }],
  ["Consul had accepted the archive", false, { consulStatus: 200 }],
])("if %s, a restore is proven to have replaced nothing: %s", (_, isProven, change) => {
  const row = { finishedAt: new Date(0), verdict: "safety", consulStatus: 500, ...change } as RestoreRecord;
  expect(isProvenBefore(row)).toBe(isProven);
});

it.each([
  ["an error before the first byte", "failed", false, false],
  ["a cancellation before it", "cancelled", false, true],
  ["an error after it", "unknown", true, false],
  ["a stop after it", "unknown", true, true],
])("with %s, a restore is %s", (_, state, isSent, isAborted) => {
  expect(fromThrown(new Error("lost"), isSent, isAborted).state).toBe(state);
});
