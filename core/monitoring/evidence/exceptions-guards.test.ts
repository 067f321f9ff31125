import { expect, it } from "vitest";
import { judgeReportPeriod } from "./exceptions.ts";

const snapshots = { good: 24, corrupt: 0, daysWithout: [] };
const runs = { failed: 0, stale: 0, missed: 0, skipped: 0 };
const passed = { state: "passed" };
const dc1 = { clusterName: "prod", datacenter: "dc1" };
const healthy = {
  ...dc1,
  snapshots,
  runs,
  copies: [],
  drills: [passed],
  restores: [],
  partialRestores: [],
  damagedArchives: [],
  calendar: { snapshots: [], offHost: [], proofs: [] },
};
const withPeriod = (row: "snapshots" | "offHost" | "proofs", state: string) => ({
  calendar: { ...healthy.calendar, [row]: [{ state }] },
});
const withoutSnapshot = { snapshots: { ...snapshots, good: 0, daysWithout: [{}] } };
const restore = (state: string, rollbackOf: string | null = null) => ({ restores: [{ state, rollbackOf }] });

function expectExceptions(change: object, kinds: string[]): void {
  const figures: object = {
    datacenters: [healthy],
    losses: [],
    criticalAlerts: [],
    chain: { state: "intact", breaks: [] },
    ...change,
  };
  const { verdict, exceptions } = judgeReportPeriod(figures as Parameters<typeof judgeReportPeriod>[0]);
  expect(exceptions.map(({ kind }) => kind)).toEqual(kinds);
  expect(verdict).toBe(kinds.length === 0 ? "passed" : "exceptions");
}

it.each<[string, string[], object]>([
  ["a passed drill", [], {}],
  ["a successful restore instead", [], { drills: [], ...restore("succeeded") }],
  ["a cancelled restore", [], restore("cancelled")],
  ["no drill, while an earlier one still counts", [], { drills: [] }],
  ["a failed drill", ["drills"], { drills: [passed, { state: "failed" }] }],
  ["a drill that differs", ["drills"], { drills: [passed, { state: "differs" }] }],
  ["a failed restore", ["restores"], restore("failed")],
  ["a refused restore", ["restores"], restore("refused")],
  ["an interrupted restore", ["restores"], restore("interrupted")],
  ["a restore with an unknown result", ["restores"], restore("unknown")],
  ["a failed partial restore", ["restores"], { partialRestores: [{ outcome: "failed" }] }],
  ["a rollback", ["rollbacks"], restore("succeeded", "r-1")],
  ["no good snapshot", ["no-snapshot"], { ...withoutSnapshot, ...withPeriod("snapshots", "exception") }],
  ["no snapshot in a period that is shorter than its RPO", [], withoutSnapshot],
  ["a long gap", ["objective"], withPeriod("snapshots", "exception")],
  [
    "a repaired archive",
    ["was-damaged"],
    { damagedArchives: [{ repairedAt: "2026-10-01", isDeleted: false }] },
  ],
  ["a damaged archive", ["damaged"], { snapshots: { ...snapshots, corrupt: 1 } }],
  ["a damaged copy", ["damaged"], { copies: [{ bad: 1 }] }],
  ["a failed run", ["runs"], { runs: { ...runs, failed: 1 } }],
  ["a stale run", ["runs"], { runs: { ...runs, stale: 1 } }],
  ["a missed run", ["runs"], { runs: { ...runs, missed: 1 } }],
  ["a skipped run", ["runs"], { runs: { ...runs, skipped: 1 } }],
  ["a time without an off-host copy", ["off-host"], withPeriod("offHost", "exception")],
  ["a time with unknown copies", [], withPeriod("offHost", "unknown")],
  ["copies that aren't needed", [], withPeriod("offHost", "not-needed")],
  ["a long time without a proof", ["proof-gap"], withPeriod("proofs", "exception")],
  ["no proof in its first days", [], withPeriod("proofs", "new")],
])("a datacenter with %s has the exceptions %j", (_, kinds, change) => {
  expectExceptions({ datacenters: [{ ...healthy, ...change }] }, kinds);
});

it.each<[string, string[], object]>([
  ["a broken audit log", ["chain"], { chain: { state: "broken", breaks: [] } }],
  ["an unreadable audit log", ["chain"], { chain: { state: "unchecked", breaks: [] } }],
  [
    "a break that was repaired",
    ["chain"],
    { chain: { state: "intact", breaks: [{ entry: 1, foundAt: "" }] } },
  ],
  ["a loss", ["losses"], { losses: [{ ...dc1, outcome: "back" }] }],
  ["a critical alert", ["alerts"], { criticalAlerts: [{ ...dc1, count: 1 }] }],
])("a period with %s has the exceptions %j", (_, kinds, change) => {
  expectExceptions(change, kinds);
});
