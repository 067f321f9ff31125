import { expect, it } from "vitest";
import { identityReport } from "#testing/identity-report.ts";
import type { RestoreRecord } from "../store.ts";
import { fromExamination, fromThrown, isProvenBefore } from "./outcome-words.ts";

const doubted = { verdictJson: JSON.stringify({ mayServersDiffer: true }) };

it.each([
  ["it ended with the data from before", true, {}],
  ["it hasn't ended", false, { finishedAt: null }],
  ["it ended with other data", false, { verdict: "neither" }],
  ["its servers may differ", false, doubted],
  ["Consul had accepted the archive", false, { consulStatus: 200 }],
])("if %s, a restore is proven to have replaced nothing: %s", (_, isProven, change) => {
  const row = {
    finishedAt: new Date(0),
    verdict: "safety",
    consulStatus: 500,
    verdictJson: null,
    ...change,
  } as RestoreRecord;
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

it.each([
  ["a new leader has the previous data", "unknown", {}, {}],
  ["the leader is the same", "failed", {}, { isMissingOnNewLeader: false }],
  ["only a part was sent", "failed", { bytesSent: 9n }, {}],
  ["the election came after the proof", "failed", { finishedAt: new Date(0), verdict: "safety" }, {}],
  [
    "the old leader is back with the restored data",
    "unknown",
    doubted,
    { verdict: "snapshot", isMissingOnNewLeader: false },
  ],
] as const)("if %s, a restore without a response is %s", (_, state, rowChange, change) => {
  const sent = { bytesSent: 10n, bytesTotal: 10n, consulStatus: null, finishedAt: null, verdictJson: null };
  const examination = { snapshot: identityReport({}), safety: null, isMissingOnNewLeader: true };
  const row = { ...sent, ...rowChange } as RestoreRecord;
  expect(fromExamination(row, { ...examination, verdict: "safety", ...change }).state).toBe(state);
});
