// The rules have their own tables. These rows check the queries that tell the rules about copies and snapshots.
import { describe, expect, it } from "vitest";
import { dayMs } from "#core/kernel/time/durations.ts";
import {
  ago,
  type CopyChange,
  type DeletionFixture,
  daysAgo,
  dc1,
  inTurn,
  prepareDeletionFixtures,
  type SnapshotChange,
  type Step,
} from "#testing/fixtures/deletion-fixture.ts";
import type { RetainedCopy } from "../queries/retained-copies-sql.ts";
import { createCopyStore } from "../store.ts";

const newFixture = prepareDeletionFixtures();
const msAgo = (days: number): number => daysAgo(days).getTime();
const storeOf = ({ db }: DeletionFixture) => createCopyStore(db);

/** The snapshot `s`, and the empty destinations `a` and `b`. `b` is disabled. */
async function fixtureAfter(change: Step): Promise<DeletionFixture> {
  const fixture = await newFixture();
  await fixture.addDestinations({ a: {}, b: { enabled: false } });
  await fixture.addSnapshots({ s: {} });
  await change(fixture);
  return fixture;
}

const nothing = () => null;
const snapshot =
  (change: SnapshotChange): Step =>
  (r) =>
    r.setSnapshot("s", change);
const copyIn =
  (destination: string, change: CopyChange = {}): Step =>
  (r) =>
    r.addCopies({ [`s@${destination}`]: change });
const copy =
  (change: CopyChange): Step =>
  (r) =>
    r.setCopy("s@a", change);
const holdB: Step = (r) => r.setDestination("b", { heldFor: "shared" });

describe("a destination's rules", () => {
  const remoteOnly = snapshot({ awayAt: ago(0) });
  const deleteSnapshot: Step = (r) => r.db.prisma.snapshot.deleteMany();
  const usual = {
    id: "s@a",
    snapshotId: "s",
    ...dc1,
    state: "good",
    bytes: 10,
    hasFile: true,
    hasFailed: false,
    hasSource: true,
    isStale: false,
    isScripted: false,
    isAfterRestore: false,
    completeness: "whole",
    isProven: false,
    isNeeded: false,
    takenAt: msAgo(30),
    receivedAt: msAgo(30),
    startedAt: msAgo(30),
    seenAt: msAgo(30),
    leftAt: null,
    leftSeenAt: null,
    lockedUntil: null,
    nextTryAt: null,
  };

  async function heldAfter(change: Step) {
    const fixture = await fixtureAfter(inTurn(copyIn("a"), change));
    return storeOf(fixture).listRetainedCopies("a", dc1, fixture.clock);
  }

  it.each<[string, Step, Partial<RetainedCopy>]>([
    ["is good", nothing, {}],
    ["wasn't written yet", copy({ copiedAt: null }), { hasFile: false }],
    ["has failed once", copy({ attempts: 1 }), { hasFailed: true }],
    ["has a stale snapshot", snapshot({ state: "stale" }), { isStale: true }],
    [
      "followed a restore",
      snapshot({ source: "schedule", byName: "restore follow-up" }),
      { isAfterRestore: true },
    ],
    [
      "followed a restore, and its snapshot is deleted",
      inTurn(deleteSnapshot, copy({ isAfterRestore: true })),
      { hasSource: false, completeness: null, isAfterRestore: true },
    ],
    ["lacks auth methods", snapshot({ missingAuthMethods: 1 }), { completeness: "incomplete" }],
    ["has a script's snapshot", snapshot({ source: "api" }), { isScripted: true }],
    ["has a snapshot that passed a drill", snapshot({ drillState: "passed" }), { isProven: true }],
    ["has a snapshot that failed a drill", snapshot({ drillState: "failed" }), {}],
    ["has a snapshot that was restored", snapshot({ restoredAt: ago(0) }), { isProven: true }],
    ["has a pinned snapshot", snapshot({ pinned: true }), { isNeeded: true }],
    ["has outlived its snapshot", deleteSnapshot, { hasSource: false, completeness: null }],
    [
      "has outlived a stale snapshot",
      inTurn(deleteSnapshot, copy({ isStale: true })),
      { hasSource: false, completeness: null, isStale: true },
    ],
    [
      "has outlived a script's snapshot",
      inTurn(deleteSnapshot, copy({ isScripted: true })),
      { hasSource: false, completeness: null, isScripted: true },
    ],
    ["has a damaged local archive", snapshot({ state: "corrupt" }), { hasSource: false, isNeeded: true }],
    ["has no local archive", remoteOnly, { isNeeded: true }],
    ["has no local archive, but a second copy", inTurn(remoteOnly, copyIn("b")), {}],
    [
      "has only a second copy that is damaged",
      inTurn(remoteOnly, copyIn("b", { state: "damaged" })),
      { isNeeded: true },
    ],
    [
      "has only a second copy of another program",
      inTurn(remoteOnly, copyIn("b", { isFound: true })),
      { isNeeded: true },
    ],
    ["has only a second copy that is on hold", inTurn(remoteOnly, copyIn("b"), holdB), { isNeeded: true }],
    [
      "has only a copy of another snapshot beside it",
      inTurn(remoteOnly, (r) => r.addCopies({ "other@b": {} })),
      { isNeeded: true },
    ],
    ["was made long after its snapshot", copy({ copiedAt: daysAgo(2) }), { receivedAt: msAgo(2) }],
    [
      "waits for a snapshot that was uploaded later",
      inTurn(copy({ state: "waiting", copiedAt: daysAgo(2) }), snapshot({ startedAt: daysAgo(3) })),
      { state: "waiting", receivedAt: msAgo(3) },
    ],
    [
      "was dated by a wrong clock",
      copy({ startedAt: daysAgo(4), seenAt: daysAgo(5) }),
      { startedAt: msAgo(4), seenAt: msAgo(5) },
    ],
    [
      "lost its snapshot while the clock was behind",
      copy({ leftAt: daysAgo(9), leftSeenAt: daysAgo(6) }),
      { leftAt: msAgo(6), leftSeenAt: msAgo(6) },
    ],
    ["lost its snapshot in an earlier version", copy({ leftAt: daysAgo(9) }), { leftAt: msAgo(9) }],
    ["is locked", copy({ lockedUntil: daysAgo(-7) }), { lockedUntil: msAgo(-7) }],
    ["waits for another attempt", copy({ nextTryAt: daysAgo(-1) }), { nextTryAt: msAgo(-1) }],
  ])("get the right facts about a copy that %s", async (_, change, differences) => {
    expect(await heldAfter(change)).toMatchObject([{ ...usual, ...differences }]);
  });

  it.each<[string, CopyChange]>([
    ["is being written", { state: "copying" }],
    ["belongs to another program", { isFound: true }],
    ["is in another destination", { destinationId: "b" }],
    ["is of another cluster", { clusterId: "d" }],
    ["is of another datacenter", { datacenter: "dc2" }],
  ])("neither count nor delete a copy that %s", async (_, change) => {
    expect(await heldAfter(copy(change))).toEqual([]);
  });
});

describe("whether a snapshot waits for its first copy, and whether a destination has to copy it,", () => {
  const destination =
    (change: Parameters<DeletionFixture["setDestination"]>[1]): Step =>
    (r) =>
      r.setDestination("a", change);
  const addedAt = (seen: Date, wall: Date) => destination({ since: seen, createdAt: wall });
  const [taken, later] = [daysAgo(30), ago(30 * dayMs - 1)];

  /** `waits`: retention keeps it for its first copy. `isMissing`: the destination `a` plans a copy. */
  it.each<[string, Step, { waits: boolean; isMissing: boolean }]>([
    ["has no copy", nothing, { waits: true, isMissing: true }],
    ["is stale", snapshot({ state: "stale" }), { waits: true, isMissing: true }],
    ["is damaged", snapshot({ state: "corrupt" }), { waits: true, isMissing: false }],
    ["has no archive", snapshot({ archiveSha256: null }), { waits: false, isMissing: false }],
    ["was found in a destination", snapshot({ foundIn: "b" }), { waits: true, isMissing: false }],
    ["has a good copy", copyIn("a"), { waits: false, isMissing: false }],
    ["has a good copy elsewhere", copyIn("b"), { waits: false, isMissing: true }],
    ["has a copy that waits", copyIn("a", { state: "waiting" }), { waits: true, isMissing: false }],
    ["has a copy that is on hold", inTurn(copyIn("b"), holdB), { waits: true, isMissing: true }],
    ["has a copy of another program", copyIn("a", { isFound: true }), { waits: true, isMissing: true }],
    ["has a neighbor with a copy", (r) => r.addCopies({ "other@a": {} }), { waits: true, isMissing: true }],
    ["isn't wanted by the rules", copyIn("a", { state: "expired" }), { waits: false, isMissing: false }],
    [
      "isn't wanted by the rules elsewhere",
      copyIn("b", { state: "expired" }),
      { waits: true, isMissing: true },
    ],
    [
      "has a neighbor that isn't wanted by the rules",
      (r) => r.addCopies({ "other@a": { state: "expired" } }),
      { waits: true, isMissing: true },
    ],
    ["is older than the destination", addedAt(later, later), { waits: false, isMissing: false }],
    ["is newer, but the clock was set back", addedAt(taken, later), { waits: true, isMissing: true }],
    [
      "is newer, but a crash lost some of the recorded running time",
      addedAt(later, taken),
      { waits: true, isMissing: true },
    ],
    ["is of the destination's datacenter", destination(dc1), { waits: true, isMissing: true }],
    ["is of another cluster", destination({ clusterId: "d" }), { waits: false, isMissing: false }],
    ["is of another datacenter", destination({ datacenter: "dc2" }), { waits: false, isMissing: false }],
    ["has only disabled destinations", destination({ enabled: false }), { waits: false, isMissing: true }],
  ])("if it %s", async (_, change, expected) => {
    const fixture = await fixtureAfter(change);
    const store = storeOf(fixture);
    const waiting = await store.listAwaitingFirstCopy(null);
    const missing = await store.listSnapshotsToCopy(await fixture.destination("a"));
    expect({ waits: waiting.has("s"), isMissing: missing.length > 0 }).toEqual(expected);
    expect(await store.listAwaitingFirstCopy(["s"])).toEqual(waiting);
    expect(await store.listAwaitingFirstCopy(["other"])).toEqual(new Set());
  });
});

// The deletion checks these conditions again. But rows that must stay would fill each batch, and no other would follow.
describe("a batch", () => {
  it.each<[string, Step, boolean]>([
    ["has one with a good copy", nothing, true],
    ["has none with a damaged copy", copy({ state: "damaged" }), false],
    ["has none that is pinned", snapshot({ pinned: true }), false],
    ["has none that is damaged", snapshot({ state: "corrupt" }), false],
    ["has none that was already removed", snapshot({ awayAt: ago(0) }), false],
  ])("of local archives to remove %s", async (_, change, isListed) => {
    const addLatest: Step = (r) => r.addSnapshots({ latest: { takenAt: ago(0) } });
    const fixture = await fixtureAfter(inTurn(addLatest, copyIn("a"), change));
    expect(await storeOf(fixture).listCopiesWithRemovableArchive("a", ago(0), ago(0))).toHaveLength(
      isListed ? 1 : 0,
    );
  });

  it.each<[string, CopyChange, boolean]>([
    ["has a damaged one", {}, true],
    ["has none of another program", { isFound: true }, false],
  ])("of copies that have outlived their snapshots %s", async (_, change, isListed) => {
    const fixture = await fixtureAfter(copyIn("a", { state: "damaged", leftSeenAt: daysAgo(1), ...change }));
    const found = await storeOf(fixture).listOutlivedCopies(await fixture.destination("a"), ago(0), ago(0));
    expect(found).toHaveLength(isListed ? 1 : 0);
  });
});

it.each([
  ["waiting", "expired"],
  ["good", "good"],
] as const)("skipping a copy whose state is %s by then leaves it %s", async (before, after) => {
  const fixture = await fixtureAfter(copyIn("a", { state: before }));
  await storeOf(fixture).changeStatesAndResetRetries(["s@a"], "waiting", "expired");
  expect((await fixture.copy("s@a")).state).toBe(after);
});
