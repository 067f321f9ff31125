import { describe, expect, it } from "vitest";
import {
  computeProgressFraction,
  shouldHighlightStaleness,
} from "#app/_client/shared-data/snapshot-state.ts";
import { createTimeFormatters } from "#app/_ui/text/times.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";
import { describeDayGroup, groupSnapshotsByDay } from "./day-groups.ts";
import { describeSelectedSnapshots } from "./selection-text.ts";
import { describeTransferredBytes, describeTransferTimeLeft } from "./snapshot-text.ts";
import { formatStalenessBadge } from "./staleness-badge.ts";

const now = Date.parse("2026-07-23T03:14:22Z");
const times = createTimeFormatters("UTC", now);

function row(takenAt: string, change: Partial<SnapshotRow> = {}): SnapshotRow {
  return {
    id: takenAt,
    state: "verified",
    takenAt,
    clusterId: "c-1",
    clusterName: "prod-us",
    datacenter: "dc1",
    source: "manual",
    mode: "consistent",
    maxStaleMs: null,
    note: "",
    pinned: false,
    pinnedUntil: null,
    byName: "ops-primary",
    raftIndex: 1,
    leader: "10.0.3.11:8300",
    knownLeader: true,
    lastContactMs: 0,
    archiveBytes: 200_000_000,
    awayAt: null,
    changeBytes: null,
    verifiedAt: takenAt,
    drill: null,
    restored: null,
    recordChanges: null,
    loadProblem: null,
    missingAuthMethods: null,
    failureCode: null,
    failureText: null,
    progress: null,
    ...change,
  };
}

describe("the selection", () => {
  it("names one snapshot, gives the time between two, and counts more by datacenter", () => {
    const first = row("2026-07-23T00:02:11Z");
    const second = row("2026-07-23T02:32:04Z");
    const other = row("2026-07-22T23:22:06Z", { datacenter: "eu-west" });
    expect(describeSelectedSnapshots([first], times)).toBe("dc1 00:02 UTC, 200.0 MB");
    expect(describeSelectedSnapshots([second, first], times)).toBe(
      "dc1 00:02 UTC and dc1 02:32 UTC, 2 h 29 min apart",
    );
    expect(describeSelectedSnapshots([first, second, other], times)).toBe(
      "2 from dc1, 1 from eu-west, 600.0 MB",
    );
    expect(describeSelectedSnapshots([first, other], times)).toContain("eu-west 22 Jul 23:22 UTC");
  });
});

describe("the day's heading", () => {
  it("counts good and failed snapshots", () => {
    const rows = [
      row("2026-07-23T02:00:00Z"),
      row("2026-07-23T01:00:00Z", { state: "failed" }),
      row("2026-07-22T01:00:00Z"),
      row("2026-07-22T00:00:00Z"),
    ];
    const groups = groupSnapshotsByDay(rows, { hasPrevious: false, hasNext: false }, times);
    expect(groups.map((group) => group.day)).toEqual(["2026-07-23", "2026-07-22"]);
    expect(groups.map(describeDayGroup)).toEqual(["1 taken, 1 failed", "2 taken, all verified"]);
  });
  it("says that it counts only one page if the day continues on another", () => {
    const [group] = groupSnapshotsByDay(
      [row("2026-07-23T02:00:00Z")],
      { hasPrevious: false, hasNext: true },
      times,
    );
    expect(group && describeDayGroup(group)).toBe("1 taken (on this page)");
  });
});

describe("staleness", () => {
  it("is highlighted above 200 ms, or if no leader is known", () => {
    expect(shouldHighlightStaleness({ lastContactMs: 200, knownLeader: true })).toBe(false);
    expect(shouldHighlightStaleness({ lastContactMs: 201, knownLeader: true })).toBe(true);
    expect(shouldHighlightStaleness({ lastContactMs: 0, knownLeader: false })).toBe(true);
    expect(formatStalenessBadge({ lastContactMs: 2_400, knownLeader: true })).toBe("2.4 s stale");
    expect(formatStalenessBadge({ lastContactMs: 3_312_000, knownLeader: false })).toBe("55 min stale");
    expect(formatStalenessBadge({ lastContactMs: 0, knownLeader: false })).toBe("no known leader");
  });
});

describe("progress", () => {
  const base = { phase: "streaming", startedAt: "", firstByteMs: 84, cancellable: true } as const;
  const progress = { ...base, bytesDone: 141e6, bytesExpected: 212e6, bytesPerSecond: 38e6 };
  it("shows the size of a snapshot as an estimate, and that of an upload as exact", () => {
    expect(describeTransferredBytes(progress, false)).toBe("141.0 MB of about 212.0 MB");
    expect(describeTransferredBytes(progress, true)).toBe("141.0 MB of 212.0 MB");
    expect(describeTransferTimeLeft(progress)).toBe("about 2 s left");
  });
  it("stays below 100% if the transfer exceeds its estimated size", () => {
    expect(computeProgressFraction({ bytesDone: 300e6, bytesExpected: 212e6 })).toBe(0.99);
    expect(computeProgressFraction({ bytesDone: 300e6, bytesExpected: null })).toBeNull();
    expect(describeTransferTimeLeft({ ...progress, bytesDone: 300e6 })).toBe("taking longer than estimated");
  });
});
