import { describe, expect, it } from "vitest";
import { drillPhases as allPhases, type DrillReport, drillStates } from "#core/restore/drills/contract.ts";
import {
  describeDrillVersionMismatch,
  explainDrillResult,
  formatDrillTitle,
  listDrillPhases,
  summarizeDrillResult,
  toDrillBadge,
} from "./drill-text.ts";

const counts = { wanted: 1_204, found: 1_204, equal: 1_204, moved: 0, writtenSince: 0, unexplained: 0 };
const report: DrillReport = {
  ...counts,
  migrated: 0,
  lost: 0,
  replicated: 0,
  byConsul: [],
  matches: true,
  isExact: true,
  kinds: [],
  examples: [],
  sampledKeys: 50,
  sampledEqual: 50,
  startMs: 1,
  restoreMs: 1,
  compareMs: 1,
};

describe("a drill's result", () => {
  it('says "proven" only if the drill passed', () => {
    const proven = drillStates.filter((state) => /proven/i.test(formatDrillTitle(state)));
    expect(proven).toEqual(["passed"]);
    expect(explainDrillResult({ state: "failed", report: null })).toBe(
      "This drill doesn't prove that the archive can be restored.",
    );
  });

  it("counts the restored records, and names those that Consul manages itself", () => {
    const passed = { state: "passed" } as const;
    expect(explainDrillResult({ ...passed, report })).toBe("All 1,204 records match.");
    const moved = { ...report, equal: 1_200, moved: 4, sampledKeys: 0, sampledEqual: 0 };
    expect(explainDrillResult({ ...passed, report: moved })).toBe(
      "1,200 of 1,204 records match. Consul manages the others itself.",
    );
    expect(explainDrillResult({ ...passed, report: { ...moved, migrated: 3, lost: 1 } })).toBe(
      "1,200 of 1,204 records match. This Consul version migrated 3 records. 1 record lost data that Consul drops in every restore. Consul manages the others itself.",
    );
  });

  it("is green only if the drill passed", () => {
    const green = drillStates.filter((state) => toDrillBadge(state).tone === "good");
    expect(green).toEqual(["passed"]);
  });
});

describe("a running drill", () => {
  it("has one step in progress in every phase except the last", () => {
    for (const phase of allPhases) {
      const running = listDrillPhases(phase).filter(({ state }) => state === "run");
      expect(running.length, phase).toBe(phase === "done" ? 0 : 1);
    }
    expect(listDrillPhases("comparing").map(({ state }) => state)).toEqual(["done", "done", "run", "wait"]);
  });
});

describe("the drill's Consul version", () => {
  it("is only pointed out if it is known to differ from the snapshot's", () => {
    const versions = { consulVersion: "1.8.7", snapshotVersion: "1.21.3" };
    expect(describeDrillVersionMismatch({ ...versions, sameVersion: false })).toBe(
      "The drill used Consul 1.8.7, but the snapshot is from Consul 1.21.3.",
    );
    expect(describeDrillVersionMismatch({ ...versions, sameVersion: true })).toBeNull();
    expect(describeDrillVersionMismatch({ ...versions, sameVersion: null })).toBeNull();
  });

  it("is shown beside the time if a drill could run", () => {
    expect(summarizeDrillResult({ state: "passed", consulVersion: "1.8.7", ms: 246_000 })).toBe(
      "Restored on Consul 1.8.7 in 4 min 6 s",
    );
    expect(summarizeDrillResult({ state: "failed", consulVersion: null, ms: 84 })).toBe(
      "Restore drill failed after 84 ms",
    );
  });
});
