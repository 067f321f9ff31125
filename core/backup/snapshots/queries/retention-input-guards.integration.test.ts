// The rules have their own tables. These rows check the query that tells the rules about snapshots.
import { describe, expect, it } from "vitest";
import {
  ago,
  daysAgo,
  dc1,
  prepareDeletionFixtures,
  type SnapshotChange,
} from "#testing/fixtures/deletion-fixture.ts";
import { createKeptSnapshotStore, type KeptSnapshot } from "./retention-store.ts";

const newFixture = prepareDeletionFixtures();
const msAgo = (days: number): number => daysAgo(days).getTime();

async function keptWith(change: SnapshotChange): Promise<KeptSnapshot[]> {
  const fixture = await newFixture();
  await fixture.addSnapshots({ s: change });
  return createKeptSnapshotStore(fixture.db).listKeptSnapshots(dc1);
}

describe("retention", () => {
  const usual: KeptSnapshot = {
    id: "s",
    state: "verified",
    archiveBytes: 10,
    takenAt: msAgo(30),
    receivedAt: msAgo(30),
    seenAt: msAgo(30),
    isFile: false,
    isUpload: false,
    isScripted: false,
    isByFolderToken: false,
    isAfterRestore: false,
    completeness: "whole",
    restoredAt: null,
    pinned: false,
    isProven: false,
  };

  it.each<[string, SnapshotChange, Partial<KeptSnapshot>]>([
    ["is verified", {}, {}],
    ["is stale", { state: "stale" }, { state: "stale" }],
    ["is damaged", { state: "corrupt" }, { state: "corrupt" }],
    ["was uploaded", { mode: "file" }, { isFile: true, isUpload: true }],
    ["was taken by a script", { source: "api" }, { isScripted: true }],
    ["followed a restore", { source: "schedule", byName: "restore follow-up" }, { isAfterRestore: true }],
    ["is from a user of that name", { source: "manual", byName: "restore follow-up" }, {}],
    ["lacks auth methods", { missingAuthMethods: 2 }, { completeness: "incomplete" }],
    ["can't be loaded", { loadProblemJson: "{}", missingAuthMethods: 2 }, { completeness: "unloadable" }],
    ["is pinned", { pinned: true }, { pinned: true }],
    ["passed a drill", { drillState: "passed" }, { isProven: true }],
    ["failed a drill", { drillState: "failed" }, {}],
    ["was restored", { restoredAt: ago(0) }, { isProven: true, restoredAt: msAgo(0) }],
    ["has no local archive", { awayAt: ago(0) }, { archiveBytes: 0 }],
    [
      "was added later, by a wrong clock",
      { startedAt: daysAgo(2), seenAt: daysAgo(3) },
      { receivedAt: msAgo(2), seenAt: msAgo(3) },
    ],
    [
      "was added later, by an earlier version",
      { startedAt: daysAgo(2), seenAt: null },
      { receivedAt: msAgo(2), seenAt: msAgo(2) },
    ],
  ])("gets the right facts about a snapshot that %s", async (_, change, differences) => {
    expect(await keptWith(change)).toEqual([{ ...usual, ...differences }]);
  });

  it.each<[string, SnapshotChange]>([
    ["has failed", { state: "failed" }],
    ["is being taken", { state: "taking" }],
    ["is being deleted", { state: "deleting" }],
    ["belongs to another program", { foundIn: "a" }],
    ["is of another cluster", { clusterId: "d" }],
    ["is of another datacenter", { datacenter: "dc2" }],
  ])("neither counts nor deletes a snapshot that %s", async (_, change) => {
    expect(await keptWith(change)).toEqual([]);
  });
});
