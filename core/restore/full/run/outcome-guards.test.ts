import { expect, it } from "vitest";
import { identityReport } from "#testing/identity-report.ts";
import type { RestoreRecord } from "../store.ts";
import { toComparedOutcome, toFailedRunOutcome, wasAlreadyProvenUnchanged } from "./outcome-text.ts";

const doubted = { verdictJson: JSON.stringify({ mayServersDiffer: true }) };
const sameLeader = { isMissingOnNewLeader: false };
const compared = { finishedAt: new Date(0), verdict: "safety" } as const;
const tenMinutesLater = new Date(600_000);

it.each([
  ["it ended with the data from before", true, {}],
  ["it hasn't ended", false, { finishedAt: null }],
  ["it ended with other data", false, { verdict: "neither" }],
  ["Consul refused the data that it had already", true, { verdict: "both", consulStatus: 403 }],
  ["Consul failed with the data that it had already", false, { verdict: "both" }],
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
  expect(wasAlreadyProvenUnchanged(row)).toBe(isProven);
});

it.each([
  ["an error before the first byte", "failed", false, false],
  ["a cancellation before it", "cancelled", false, true],
  ["an error after it", "unknown", true, false],
  ["a stop after it", "unknown", true, true],
])("with %s, a restore is %s", (_, state, isSent, isAborted) => {
  expect(toFailedRunOutcome(new Error("lost"), isSent, isAborted).state).toBe(state);
});

it.each([
  ["a new leader has the previous data", "unknown", {}, {}],
  ["the leader is the same", "unknown", {}, sameLeader],
  ["only a gateway has responded", "unknown", { consulStatus: 504 }, sameLeader],
  ["Consul's error has arrived after all", "failed", { consulStatus: 500 }, sameLeader],
  ["the data has been unchanged for ten minutes", "failed", { finishedAt: new Date(0) }, sameLeader],
  ["it has been unchanged for less", "unknown", { finishedAt: new Date(1) }, sameLeader],
  ["only a part was sent", "failed", { bytesSent: 9n }, {}],
  ["the election came after the proof", "failed", { ...compared, checkedAt: tenMinutesLater }, {}],
  ["the election came before the proof", "unknown", { ...compared, checkedAt: new Date(0) }, {}],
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
  expect(
    toComparedOutcome(row, { ...examination, verdict: "safety", ...change }, tenMinutesLater).state,
  ).toBe(state);
});

it.each([
  [500, "the same data as before", "succeeded", "both", {}],
  [null, "the same data as before", "succeeded", "both", {}],
  [400, "the same data as before", "failed", "both", {}],
  [403, "the same data as before", "failed", "both", {}],
  [403, "replaced data", "succeeded", "snapshot", { matches: false }],
  [403, "data in servers that were empty", "succeeded", "snapshot", { writtenSince: 400 }],
  [403, "only a health check that has changed back", "unknown", "snapshot", { moved: 1 }],
  [403, "no safety snapshot", "unknown", "snapshot", null],
  [500, "no safety snapshot", "succeeded", "snapshot", null],
] as const)("with the status %s and %s, a restore is %s", (consulStatus, _, state, verdict, safety) => {
  const row = { consulStatus, safetySnapshotId: safety && "s-1", verdictJson: null } as RestoreRecord;
  const examination = { verdict, snapshot: identityReport(), safety: safety && identityReport(safety) };
  expect(toComparedOutcome(row, examination, tenMinutesLater).state).toBe(state);
});
