import { describe, expect, it } from "vitest";
import { noteDatacenters } from "#app/_client/place-name.ts";
import type { DatacenterHealth } from "#core/clusters/contract.ts";
import type { DatacenterSummary, SnapshotRow } from "#core/snapshots/contract.ts";
import { toViews, verdictDetail, verdictTitle } from "./model.ts";

const now = Date.parse("2026-07-23T03:14:22Z");

function health(datacenter: string, change: Partial<DatacenterHealth> = {}): DatacenterHealth {
  return {
    clusterId: "c-1",
    clusterName: "prod",
    datacenter,
    state: "ok",
    leader: "10.0.3.11:8300",
    problem: null,
    serversTotal: 3,
    isListed: true,
    serversHealthy: 3,
    consulVersion: "1.21.3",
    raftIndex: 10,
    checkedAt: null,
    since: "2026-07-23T02:19:00Z",
    objectiveMinutes: 60,
    removal: null,
    ...change,
  };
}

function summary(datacenter: string, lastGoodAt: string | null): DatacenterSummary {
  const lastGood =
    lastGoodAt === null
      ? null
      : ({ id: `s-${datacenter}`, takenAt: lastGoodAt, state: "verified" } as SnapshotRow);
  return {
    clusterId: "c-1",
    clusterName: "prod",
    datacenter,
    lastGood,
    lastAttempt: lastGood,
    ahead: null,
    days: [],
    sizes: [],
  };
}

const night = {
  healths: [
    health("dc1"),
    health("eu-west", { state: "no_leader", leader: null, serversHealthy: 1 }),
    health("stg"),
  ],
  summaries: [
    summary("dc1", "2026-07-23T02:32:04Z"),
    summary("eu-west", "2026-07-23T01:22:07Z"),
    summary("stg", "2026-07-23T02:40:00Z"),
  ],
};

describe("the verdict", () => {
  it("names the unavailable datacenters first, and the latest snapshot of each", () => {
    const views = toViews(night.healths, night.summaries, now);
    expect(verdictTitle(views, [])).toBe("eu-west has no leader");
    expect(verdictDetail(views, now)).toBe(
      "The latest good snapshot of eu-west is from 01:22 UTC, 52 min past its objective. dc1 and stg are OK.",
    );
  });
  it("is never good news for a datacenter without a leader, however fresh its snapshot", () => {
    const fresh = [summary("dc1", "2026-07-23T03:14:00Z")];
    for (const state of ["no_leader", "unreachable"] as const) {
      const views = toViews([health("dc1", { state })], fresh, now);
      expect(verdictTitle(views, [])).toMatch(/^dc1 (has no leader|is unreachable)$/);
      expect(views[0]?.condition.kind).toBe(state);
    }
  });
  it("counts a cluster that was never reached", () => {
    const views = toViews([health("dc1")], [summary("dc1", "2026-07-23T03:14:00Z")], now);
    const typo = { clusterId: "c-2", clusterName: "staging", problem: "No such host.", since: "" };
    expect(verdictTitle(views, [typo])).toBe("Snapkeep has never connected to staging");
  });
  it("speaks of a single datacenter by its name, and of one without a snapshot plainly", () => {
    const title = (at: string | null) =>
      verdictTitle(toViews([health("dc1")], [summary("dc1", at)], now), []);
    expect(title(null)).toBe("Snapkeep has taken no good snapshot of dc1");
    expect(title("2026-07-22T03:14:00Z")).toBe("dc1 has no recent good snapshot");
    expect(title("2026-07-23T03:14:00Z")).toBe("dc1 has a recent good snapshot");
  });
  it("says both of two", () => {
    const at = "2026-07-23T03:00:00Z";
    const views = toViews([health("dc1"), health("dc2")], [summary("dc1", at), summary("dc2", at)], now);
    expect(verdictTitle(views, [])).toBe("Both datacenters have a recent good snapshot");
    expect(verdictDetail(views, now)).toBe("The next snapshot is due within 45 min, for dc1.");
    expect(verdictDetail(views, now, new Set(["c-1/dc2"]))).toBe(
      "dc2 has no schedule. Take its next snapshot within 45 min.",
    );
  });
  it("names the cluster where another has a datacenter of the same name", () => {
    const two = [health("dc1"), health("dc1", { clusterId: "c-2", clusterName: "staging" })];
    noteDatacenters(two);
    const views = toViews(two, [summary("dc1", "2026-07-23T03:00:00Z")], now);
    expect(views.map(({ name }) => name)).toEqual(["prod/dc1", "staging/dc1"]);
    noteDatacenters([]);
  });
});
