import { describe, expect, it } from "vitest";
import { isRestoreMonitored } from "#app/_client/shared-data/restore-state.ts";
import { describeRestoreJob, formatTimeLeft } from "#app/_ui/restores/job-text.ts";
import { getRestoreStepNumber, toRestoreBadge } from "#app/_ui/restores/restore-text.ts";
import { createTimeFormatters } from "#app/_ui/text/times.ts";
import type { AlertView } from "#core/monitoring/alerts/contract.ts";
import { type RestoreSample, restorePhases, restoreStates } from "#core/restore/full/contract.ts";
import { describeRestoreResult, type RestoreResultInput } from "./result-text.ts";
import { findOutcomeDetails } from "./stored-text.ts";

const now = Date.parse("2026-07-23T03:20:00Z");
const times = createTimeFormatters("UTC", now);
const safety = {
  id: "s-9",
  takenAt: "2026-07-23T03:17:53Z",
  archiveBytes: 1,
  raftIndex: 1,
  pinned: true,
  state: "verified",
} as const;
const counts = { wanted: 10, found: 10, equal: 10, moved: 0, writtenSince: 0, unexplained: 0 };
const byConsul = { migrated: 0, lost: 0, replicated: 0, byConsul: [] };
const equal = { matches: true, isExact: true, ...counts, ...byConsul, kinds: [], examples: [] };
const base: RestoreResultInput = {
  state: "running",
  phase: "checking",
  verdict: null,
  clusterName: "prod",
  datacenter: "dc1",
  origin: null,
  isRolledBack: false,
  hasMetOtherServers: false,
  snapshotTakenAt: "2026-07-23T00:02:11Z",
  cancellable: false,
  bytesSent: 0,
  watchUntil: null,
  watch: null,
  safetySnapshot: safety,
  againstSnapshot: null,
  approval: null,
  outages: [],
  returnOf: null,
  finishedAt: "2026-07-23T03:18:00Z",
  openRepairs: null,
  samples: [],
  canCheckAgain: true,
  mayServersDiffer: false,
};
const say = (change: Partial<RestoreResultInput>) => {
  const { title, meaning } = describeRestoreResult({ ...base, ...change }, times);
  return `${title}. ${meaning}`;
};
const sample = (checksPassing: number, at = "2026-07-23T03:19:00Z") =>
  ({ at, checksPassing, checksTotal: 9 }) as RestoreSample;
const beforeAt = "2026-07-23T03:17:50Z";
const approval = {
  state: "waiting" as const,
  at: null,
  mayApprove: false,
  whyNot: null,
  byName: null,
  isOwn: false,
  sourceRoleText: null,
};

const table: [Partial<RestoreResultInput>, string][] = [
  [
    { state: "waiting", phase: "waiting", approval: { ...approval, expiresAt: "2026-07-23T04:10:02Z" } },
    "The restore of dc1 is waiting for approval. Nothing has been sent to Consul. The request expires at 04:10:02 UTC.",
  ],
  [
    { phase: "checking" },
    "Restoring dc1 to 00:02:11 UTC. Checking the archive and the target. Nothing has been sent to Consul yet.",
  ],
  [
    { phase: "safety" },
    "Restoring dc1 to 00:02:11 UTC. Taking the safety snapshot. Nothing has been sent to Consul yet.",
  ],
  [
    { phase: "sending", cancellable: true },
    "Restoring dc1 to 00:02:11 UTC. The archive is about to be sent. Nothing has been sent to Consul yet.",
  ],
  [
    { phase: "sending", bytesSent: 5 },
    "Restoring dc1 to 00:02:11 UTC. Sending the archive to Consul. The restore can't be cancelled any more.",
  ],
  [
    { phase: "applying" },
    "Restoring dc1 to 00:02:11 UTC. Consul has received the archive and is applying it. Reads may fail until it finishes.",
  ],
  [
    { phase: "comparing" },
    "Verifying the data in dc1. Comparing a new snapshot of dc1 with the restored snapshot. The restore isn't confirmed until this finishes.",
  ],
  [
    { state: "interrupted", phase: "comparing" },
    "The restore of dc1 isn't confirmed yet. Consul may have applied the archive. Snapkeep is comparing dc1 with the restored snapshot and the safety snapshot to find out which data it has. Don't change anything in dc1 until this page shows the result.",
  ],
  [
    { state: "succeeded", phase: "done", verdict: "snapshot", againstSnapshot: equal },
    "dc1 was restored to 00:02:11 UTC. The data matches the snapshot.",
  ],
  [
    { state: "succeeded", phase: "watching", verdict: "snapshot", watchUntil: "2026-07-23T03:28:20Z" },
    "dc1 was restored to 00:02:11 UTC. The data matches the snapshot. Snapkeep is monitoring dc1 until 03:28:20 UTC.",
  ],
  [
    { state: "succeeded", phase: "watching", samples: [sample(1), sample(7)] },
    "dc1 was restored to 00:02:11 UTC. The data matches the snapshot. 2 of 9 service checks aren't passing. Snapkeep is monitoring dc1.",
  ],
  [
    { state: "succeeded", phase: "watching", samples: [sample(6, beforeAt), sample(7)] },
    "dc1 was restored to 00:02:11 UTC. The data matches the snapshot. 2 of 9 service checks aren't passing. Before the restore, 3 of 9 weren't passing. Snapkeep is monitoring dc1.",
  ],
  [
    { state: "succeeded", phase: "watching", samples: [sample(7, beforeAt), sample(7)] },
    "dc1 was restored to 00:02:11 UTC. The data matches the snapshot. 2 of 9 service checks aren't passing. That is the same number as before the restore. Snapkeep is monitoring dc1.",
  ],
  [
    { state: "succeeded", phase: "watching", samples: [sample(9, beforeAt), sample(7)] },
    "dc1 was restored to 00:02:11 UTC. The data matches the snapshot. 2 of 9 service checks aren't passing. Before the restore, all checks were passing. Snapkeep is monitoring dc1.",
  ],
  [
    { state: "succeeded", phase: "done", samples: [sample(7)] },
    "dc1 was restored to 00:02:11 UTC. The data matches the snapshot. 2 of 9 service checks didn't pass when monitoring ended.",
  ],
  [
    { state: "succeeded", phase: "done", samples: [sample(1), sample(9)] },
    "dc1 was restored to 00:02:11 UTC. The data matches the snapshot.",
  ],
  [
    {
      state: "succeeded",
      phase: "done",
      verdict: "snapshot",
      watch: "unsettled",
      againstSnapshot: { ...equal, isExact: false, writtenSince: 12, moved: 1 },
    },
    "dc1 was restored to 00:02:11 UTC. The data matches the snapshot, except for 12 records written since the restore and 1 record updated by agents. The leader or the servers aren't stable yet.",
  ],
  [
    {
      state: "succeeded",
      phase: "done",
      verdict: "snapshot",
      againstSnapshot: { ...equal, isExact: false, migrated: 12, lost: 1 },
    },
    "dc1 was restored to 00:02:11 UTC. The data matches the snapshot, except for 12 records migrated by Consul. 1 record lost data that this Consul version drops in every restore.",
  ],
  [
    { state: "succeeded", phase: "done", verdict: "both" },
    "dc1 was restored to 00:02:11 UTC. The data matches the snapshot. The data was the same before the restore.",
  ],
  [{ state: "refused", phase: "done" }, "Consul rejected the archive. No data in dc1 was replaced."],
  [
    { state: "failed", phase: "done" },
    "The restore of dc1 failed. Nothing was sent to Consul. No data in dc1 was replaced.",
  ],
  [
    { state: "failed", phase: "done", bytesSent: 5, verdict: "safety" },
    "The restore of dc1 failed. A comparison showed that dc1 still has its previous data. Nothing was replaced.",
  ],
  [
    { state: "failed", phase: "done", bytesSent: 5, verdict: "both" },
    "The restore of dc1 failed. A comparison showed that dc1 still has its previous data, which matches the snapshot.",
  ],
  [
    { state: "unknown", phase: "done", bytesSent: 5 },
    "The state of dc1 is unknown. Part of the archive was sent to Consul, and Snapkeep hasn't been able to check dc1 since. Assume that its data was replaced, and compare again as soon as it has a leader.",
  ],
  [
    { state: "unknown", phase: "done", bytesSent: 5, verdict: "neither" },
    "dc1 doesn't have the data from 00:02:11 UTC. Its data matches neither the snapshot nor the state before the restore. Stop writes to dc1, review the differences below, then roll back to the safety snapshot or restore again.",
  ],
  [
    { state: "unknown", phase: "done", bytesSent: 5, verdict: "neither", safetySnapshot: null },
    "dc1 doesn't have the data from 00:02:11 UTC. Its data doesn't match the snapshot. Stop writes to dc1, review the differences below, then restore again.",
  ],
  [
    { state: "unknown", phase: "done", bytesSent: 5, verdict: "snapshot" },
    "It is unknown whether dc1 was restored. A comparison found all data from the snapshot. Consul didn't confirm the restore, so the current data may have been there before.",
  ],
  [
    { state: "unknown", phase: "done", bytesSent: 5, verdict: "safety" },
    "It is unknown whether dc1 was restored. At the last comparison, the data matched the safety snapshot, but Consul may still apply the archive. Compare again before you roll back to the safety snapshot or restore again.",
  ],
  [
    { state: "unknown", phase: "done", bytesSent: 5, verdict: "safety", canCheckAgain: false },
    "It is unknown whether dc1 was restored. At the last comparison, the data matched the safety snapshot. A new comparison can no longer show the result.",
  ],
  [
    { state: "unknown", phase: "done", bytesSent: 5, verdict: "both" },
    "It is unknown whether dc1 was restored. The current data matches both the snapshot and the safety snapshot. No action is needed.",
  ],
  [
    { state: "cancelled", phase: "done" },
    "The restore of dc1 was cancelled. Nothing was sent to Consul. No data in dc1 was replaced.",
  ],
  [
    {
      state: "declined",
      phase: "done",
      approval: { ...approval, state: "declined", expiresAt: null, byName: "ops-second" },
    },
    "The restore of dc1 was declined. Declined by ops-second. Nothing was sent to Consul. No data in dc1 was replaced.",
  ],
  [
    { state: "expired", phase: "done" },
    "The request to restore dc1 has expired. Nobody approved it in time. Nothing was sent to Consul. No data in dc1 was replaced.",
  ],
];

describe("the result text of a restore", () => {
  it.each(table)("has the expected text for %o", (change, words) => {
    expect(say(change)).toBe(words);
  });
  it("has a row in this table for every state", () => {
    const coveredStates = new Set(table.map(([change]) => change.state ?? "running"));
    expect([...coveredStates].sort()).toEqual([...restoreStates].sort());
  });
  it('says that a datacenter is restored only in the state "succeeded", in any phase', () => {
    for (const state of restoreStates) {
      for (const phase of restorePhases) {
        for (const verdict of ["snapshot", "safety", "both", "neither", null] as const) {
          const words = describeRestoreResult({ ...base, state, phase, verdict }, times);
          expect(words.title.includes("was restored to"), `${state} ${phase} ${verdict}`).toBe(
            state === "succeeded",
          );
          expect(words.tone === "good", `${state} ${phase} ${verdict}`).toBe(state === "succeeded");
        }
      }
    }
  });
  it("is red while the datacenter has no leader, and keeps the outage when that is over", () => {
    const monitoredRestore = { ...base, state: "succeeded", phase: "watching", verdict: "snapshot" } as const;
    const outage = { from: "2026-07-23T03:18:20Z", until: null, problem: "No cluster leader" };
    const dc = { clusterId: "c-1", clusterName: "prod", datacenter: "dc1" };
    const trouble = { ...dc, title: "dc1 in prod has no leader." } as AlertView;
    const down = describeRestoreResult({ ...monitoredRestore, outages: [outage] }, times, trouble);
    expect(down).toMatchObject({ tone: "bad", title: "dc1 has no leader" });
    expect(down.meaning).toContain("dc1 was restored to 00:02:11 UTC. The data matches the snapshot.");
    expect(down.meaning).toContain("dc1 has been down since 03:18:20 UTC (No cluster leader).");
    const after = describeRestoreResult(
      { ...monitoredRestore, phase: "done", outages: [{ ...outage, until: "2026-07-23T03:19:05Z" }] },
      times,
    );
    expect(after.tone).toBe("good");
    expect(after.meaning).toContain("dc1 was down from 03:18:20 UTC to 03:19:05 UTC (No cluster leader).");
  });
  it.each([
    ["before", "03:00", "dc1 was restored to 00:02:11 UTC"],
    ["after", "03:19", "dc1 was unreachable"],
  ])("with an alert that began %s the restore, at %s, has the title: %s", (_, time, title) => {
    const monitoredRestore = { ...base, state: "succeeded", phase: "watching", verdict: "snapshot" } as const;
    const dc = { clusterId: "c-1", clusterName: "prod", datacenter: "dc1" };
    const alert = { ...dc, title: "dc1 in prod was unreachable.", since: `2026-07-23T${time}:00Z` };
    expect(describeRestoreResult(monitoredRestore, times, alert as AlertView).title).toBe(title);
  });
  it("never says that nothing was replaced while that is not known", () => {
    for (const verdict of ["snapshot", "safety", "both", "neither", null] as const) {
      for (const state of ["unknown", "interrupted", "running"] as const) {
        expect(say({ state, verdict, phase: "comparing", bytesSent: 5 })).not.toContain("was replaced.");
      }
    }
  });
});

describe("a restore in a row and in the top bar", () => {
  it("has a word and a tone for every state, and only success is green", () => {
    const green = restoreStates.filter((state) => toRestoreBadge(state).tone === "good");
    expect(green).toEqual(["succeeded"]);
    expect(new Set(restoreStates.map((state) => toRestoreBadge(state).word)).size).toBe(restoreStates.length);
  });
  it("counts down the monitoring time, and shows nothing after its end", () => {
    expect(formatTimeLeft("2026-07-23T03:28:20Z", now)).toBe("8 min left");
    expect(formatTimeLeft("2026-07-23T03:20:42Z", now)).toBe("42 s left");
    expect(formatTimeLeft("2026-07-23T03:19:00Z", now)).toBe("");
    expect(formatTimeLeft(null, now)).toBe("");
  });
  it("names the job that runs", () => {
    const row = { ...base, watchUntil: "2026-07-23T03:28:20Z" };
    expect(describeRestoreJob({ ...row, state: "succeeded", phase: "watching" }, now, null)).toBe(
      "Monitoring dc1, 8 min left",
    );
    expect(describeRestoreJob({ ...row, phase: "sending" }, now, 40)).toBe("Restoring dc1, 40%");
    expect(describeRestoreJob({ ...row, phase: "comparing" }, now, 100)).toBe("Verifying dc1");
    expect(describeRestoreJob({ ...row, state: "interrupted" }, now, null)).toBe("Verifying dc1");
  });
  it("is in the third stage while it sends, and in the fourth from the comparison on", () => {
    expect(getRestoreStepNumber({ state: "waiting", phase: "waiting" })).toBe(1);
    expect(getRestoreStepNumber({ state: "running", phase: "sending" })).toBe(2);
    expect(getRestoreStepNumber({ state: "running", phase: "comparing" })).toBe(3);
    expect(getRestoreStepNumber({ state: "unknown", phase: "done" })).toBe(3);
    expect(isRestoreMonitored({ state: "running", phase: "watching" })).toBe(false);
  });
});

describe("a restore whose data is right", () => {
  const restored = { ...base, state: "succeeded", phase: "done", verdict: "snapshot" } as const;
  const noRepairs = { staleNodes: 0, unsyncedNodes: 0, isTokenRejected: false, whyNoPreviousToken: null };

  it.each([
    [{ staleNodes: 11, unsyncedNodes: 1, isTokenRejected: true }, "11 nodes have old addresses"],
    [{ unsyncedNodes: 1 }, "1 node is waiting for its agent"],
    [{ staleNodes: 3, sameAddressNodes: 3 }, "3 nodes have old IDs"],
    [{ isTokenRejected: true }, "snapshots fail"],
  ])("isn't green with %j", (open, words) => {
    const shown = describeRestoreResult({ ...restored, openRepairs: { ...noRepairs, ...open } }, times);
    expect(shown).toMatchObject({ tone: "warn", title: `dc1 was restored to 00:02:11 UTC, but ${words}` });
  });
});

it("a rollback is called a rollback", () => {
  const titles = (["running", "interrupted", "succeeded", "failed", "cancelled"] as const).map(
    (state) => describeRestoreResult({ ...base, state, returnOf: "r-1" }, times).title,
  );
  expect(titles).toEqual([
    "Rolling back dc1 to 00:02:11 UTC",
    "The rollback of dc1 isn't confirmed yet",
    "dc1 was rolled back to 00:02:11 UTC",
    "The rollback of dc1 failed",
    "The rollback of dc1 was cancelled",
  ]);
});

it("warns of records that are missing after a proven restore, and advises no rollback", () => {
  const againstSnapshot = { ...equal, matches: false, isExact: false, unexplained: 2 };
  const row = { ...base, state: "succeeded", phase: "done", verdict: "snapshot", againstSnapshot } as const;
  expect(describeRestoreResult(row, times).tone).toBe("warn");
  expect(say(row)).toMatch(
    /was restored to .*, but 2 records are missing now\. .* except for 2 missing records/,
  );
  expect(say(row)).not.toMatch(/roll ?back/i);
});

it("doesn't repeat that a request was withdrawn, but keeps the reason of a decline", () => {
  const withdrawn = {
    state: "cancelled",
    requestState: "withdrawn",
    outcomeText: "Withdrawn by ada.",
  } as const;
  expect(findOutcomeDetails({ ...base, ...withdrawn })).toBeNull();
  const declined = {
    state: "declined",
    requestState: "declined",
    outcomeText: "bo declined the request: no.",
  } as const;
  expect(findOutcomeDetails({ ...base, ...declined })).toBe(declined.outcomeText);
});
