import { describe, expect, it } from "vitest";
import { describeDrillMark } from "./drill-marks.ts";

const drill = {
  id: "d-1",
  state: "passed",
  at: "2026-07-23T00:31:02Z",
  ms: 1,
  consulVersion: "1.8.7",
} as const;

describe("a snapshot's drill label", () => {
  it('says "Restore proven" only if the drill passed, and names the Consul version', () => {
    expect(describeDrillMark(drill)).toBe("Restore proven by a drill on Consul 1.8.7");
    expect(describeDrillMark({ ...drill, state: "differs" })).toBe("Drill found differences on Consul 1.8.7");
    expect(describeDrillMark({ ...drill, state: "failed", consulVersion: null })).toBe("Drill failed");
  });
});
