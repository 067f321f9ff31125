import { describe, expect, it } from "vitest";
import type { RestoreSample } from "../contract.ts";
import { describeIndexDrop, describeSampleChange, describeSampleState } from "./watch.ts";

const seen = (change: Partial<RestoreSample> = {}): RestoreSample => ({
  at: "2026-07-23T03:18:20.000Z",
  leader: "10.0.3.11:8300",
  serversTotal: 3,
  serversHealthy: 3,
  checksTotal: 612,
  checksPassing: 612,
  raftIndex: 1_284_405,
  problem: null,
  ...change,
});

describe("monitoring after a restore", () => {
  it("reports only a decrease of the raft index", () => {
    expect(describeIndexDrop(1_284_466, seen())).toBe("the raft index dropped from 1,284,466 to 1,284,405");
    expect(describeIndexDrop(1_284_405, seen())).toBeNull();
    expect(describeIndexDrop(1_284_404, seen())).toBeNull();
    expect(describeIndexDrop(null, seen())).toBeNull();
    expect(describeIndexDrop(1_284_466, seen({ raftIndex: null }))).toBeNull();
  });

  it("names the leader if its name is known", () => {
    expect(describeSampleState({ ...seen(), leaderName: "consul-1" })).toMatch(/, leader consul-1$/);
  });

  it("reports changes, but not a growing index", () => {
    expect(describeSampleChange(seen(), seen({ raftIndex: 1_284_500 }))).toBeNull();
    expect(describeSampleChange(seen(), seen({ serversHealthy: 2 }))).toBe(
      "612 of 612 checks passing, 2 of 3 servers healthy, leader 10.0.3.11:8300",
    );
  });
});
