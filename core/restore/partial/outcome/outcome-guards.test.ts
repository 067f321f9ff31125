import { expect, it } from "vitest";
import { isLock } from "../keys/locks.ts";
import { noCounts } from "../writing/run.ts";
import { toApplyOutcome, toUndoOutcome } from "./outcome.ts";

const finished = { stopped: false, stoppedBy: null };

it.each([
  ["everything was written", "applied ok", { create: 1, update: 1, applied: 2 }, 0],
  ["one was skipped", "partial ok", { create: 1, update: 1, applied: 1, conflict: 1 }, 0],
  ["one was left out of the plan", "partial ok", { create: 1, applied: 1 }, 1],
  ["one result is unknown", "interrupted unknown", { create: 2, applied: 1, unknown: 1 }, 0],
  ["Consul refused the only change", "failed failed", { create: 1, refused: 1, unchanged: 1 }, 0],
  ["everything was left out", "failed failed", {}, 1],
  ["one was left out, and the rest matched", "partial ok", { unchanged: 1 }, 1],
])("if %s, a partial restore and its audit entry are: %s", (_, outcome, counts, leftOut) => {
  const { state, audit } = toApplyOutcome({ ...noCounts, ...counts }, finished, leftOut);
  expect(`${state} ${audit}`).toBe(outcome);
});

it.each([
  [{ undone: 1 }, "undone ok"],
  [{ undone: 1, applied: 1 }, "undone-partial ok"],
  [{ undone: 1, unknown: 1 }, "undone-partial unknown"],
  [{ undoConflict: 1 }, "undone-partial failed"],
])("with %j, an undo and its audit entry are: %s", (counts, outcome) => {
  const { state, audit } = toUndoOutcome({ ...noCounts, ...counts }, finished);
  expect(`${state} ${audit}`).toBe(outcome);
});

it.each([
  ["other flags and an earlier session", false, "", 42n, 1],
  ["a session", true, "id", 0n, 1],
  ["the flags of a lock and an earlier session", true, "", 0x2ddccbc058a50c18n, 1],
  ["only the flags of a lock", false, "", 0x2ddccbc058a50c18n, 0],
  ["the flags of a semaphore", true, "", 0xe0f69a2baa414de0n, 0],
])("a key with %s is left out as a lock: %s", (_, isLeftOut, session, flags, lockIndex) => {
  expect(isLock({ session, flags: String(flags), lockIndex })).toBe(isLeftOut);
});
