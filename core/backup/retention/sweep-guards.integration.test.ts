import { describe, expect, it } from "vitest";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import {
  ago,
  daysAgo,
  dc1,
  inTurn,
  type SnapshotChange,
  type Step,
  series,
} from "#testing/fixtures/deletion-fixture.ts";
import { prepareRetentionFixtures } from "#testing/fixtures/retention-fixture.ts";
import { createSweep } from "./sweep.ts";

type Fixture = Awaited<ReturnType<typeof fixtureWith>>;
type Row = [string, Step<Fixture>];
const newFixture = prepareRetentionFixtures();

/** The rules only keep the snapshot `new`. */
async function fixtureWith(others: Record<string, SnapshotChange>) {
  const fixture = await newFixture();
  const { snapshots, retention, db } = fixture;
  await fixture.addCluster("c");
  await fixture.putRules();
  await fixture.addSnapshots({ ...others, new: { takenAt: daysAgo(1) } });
  const restoring = new Set<string>();
  const deleted: string[] = [];
  const hooks = { afterDeletion: (): unknown => null, search: (): unknown => null };
  const sweep = createSweep({
    ...fixture,
    // The database promises no order, but usually returns the oldest first.
    retention: {
      ...retention,
      loadKeepReasons: async (...given) => (await retention.loadKeepReasons(...given)).reverse(),
    },
    listAwaitingFirstCopy: fixture.copies.listAwaitingFirstCopy,
    searchLosses: async () => (await hooks.search()) !== false,
    listRestoringDatacenters: async () => new Set(restoring),
    unpin: (id) => snapshots.setPinned(id, false, null, db.prisma),
    async remove(id) {
      await snapshots.remove(id);
      deleted.push(id);
      await hooks.afterDeletion();
    },
  });
  return { ...fixture, sweep, restoring, deleted, hooks };
}

async function leftAfter(others: Record<string, SnapshotChange>, change: Step<Fixture>) {
  const fixture = await fixtureWith(others);
  await change(fixture);
  await fixture.sweep.runRound();
  return fixture.archives();
}

const nothing = () => null;
const restore: Step<Fixture> = (r) => r.restoring.add("c/dc1");
const empty: Step<Fixture> = (r) => r.addLoss();
const lose =
  (change: Parameters<Fixture["addLoss"]>[0]): Step<Fixture> =>
  (r) =>
    r.addLoss({ snapshotId: "old", ...change });
/** A warning whose own snapshot is gone. No snapshot here has an index. */
const loseWithoutSnapshot: typeof lose = (change) =>
  lose({
    level: "warning",
    snapshotId: "gone",
    snapshotAt: daysAgo(1),
    partsJson: JSON.stringify([{ kind: "kv", place: null, count: 1, of: 1, names: [], selections: [] }]),
    ...change,
  });
const emptyAfter = (startedAt: Date) => lose({ snapshotId: null, startedAt });
const outdate: Step<Fixture> = (r) => r.oldDatabase.markDatabaseOutdated("rolled back");
/** The snapshot is taken at this time, and joins the history a day after the database was found to be outdated. */
const addLater = (takenAt: Date) =>
  inTurn<Fixture>(
    outdate,
    (r) => r.pass(3 * dayMs),
    (r) => r.setSnapshot("old", { takenAt, startedAt: daysAgo(-1), seenAt: daysAgo(-1) }),
    (r) => r.setSnapshot("new", { takenAt: daysAgo(-2), startedAt: daysAgo(-2), seenAt: daysAgo(-2) }),
  );
const wantCopies: Step<Fixture> = (r) => r.addDestinations({ a: {} });
const attempt =
  (change: SnapshotChange): Step<Fixture> =>
  (r) =>
    r.addSnapshots({ try: { state: "failed", takenAt: ago(1), ...change } });
const fail = attempt({});
const changeRules =
  (ms: number): Step<Fixture> =>
  (r) =>
    r.putRules({ updatedAt: ago(ms), seenAt: ago(ms) });
const pinUntil =
  (at: Date): Step<Fixture> =>
  (r) =>
    r.setSnapshot("old", { pinned: true, pinnedUntil: at, pinnedUntilSeen: at });
const inUse =
  (...ids: string[]): Step<Fixture> =>
  (r) =>
    r.snapshots.addChangeGuard(async (id) => (ids.includes(id) ? "In use." : null));
const freeBytes =
  (bytes: number): Step<Fixture> =>
  (r) =>
    Object.assign(r.disk, { readFreeBytes: async () => bytes });

describe("a snapshot that no rule keeps", () => {
  const old = { takenAt: daysAgo(2) };

  it.each<Row>([
    ["nothing protects it", nothing],
    ["the rules were changed an hour ago", changeRules(hourMs)],
    ["another datacenter is being restored", (r) => r.restoring.add("c/dc2")],
    ["many records of another datacenter are gone", (r) => r.addLoss({ datacenter: "dc2" })],
    ["the latest attempt in another datacenter failed", attempt({ datacenter: "dc2" })],
    ["a good snapshot has followed a failed one", attempt({ takenAt: ago(1.5 * dayMs) })],
    ["it has its first copy", inTurn(wantCopies, (r) => r.addCopies({ "old@a": {} }))],
    ["it has waited 14 days for its first copy", inTurn(wantCopies, (r) => r.pass(12 * dayMs))],
    ["it was taken after many records were removed", emptyAfter(ago(2 * dayMs + 1))],
    ["it was taken after the database was found to be outdated", addLater(ago(-1))],
    [
      "an outdated database was released",
      inTurn(outdate, (r) => r.oldDatabase.releaseKeptSnapshots(r.db.prisma)),
    ],
    ["a warning followed it 30 days ago", lose({ level: "warning", seenAt: daysAgo(30) })],
    ["its critical loss ended 30 days ago", lose({ endedAt: daysAgo(30), seenAt: daysAgo(30) })],
    ["a loss lacks a snapshot from before it", loseWithoutSnapshot({ snapshotAt: daysAgo(3) })],
    ["a loss without a snapshot is 30 days old", loseWithoutSnapshot({ seenAt: daysAgo(30) })],
    ["a loss without a snapshot has ended, and never offered it", loseWithoutSnapshot({ endedAt: ago(0) })],
    ["a loss keeps a later snapshot", lose({ snapshotId: "new" })],
    [
      "a removal of an earlier version has ended",
      lose({ snapshotId: "new", keepsUpTo: ago(0), endedAt: ago(0) }),
    ],
    ["its pin has expired", pinUntil(ago(0))],
    [
      "the rules of another datacenter are broken",
      inTurn<Fixture>(
        (r) => r.addSnapshots({ x: { datacenter: "dc0" } }),
        (r) => r.putRules({ id: "h", datacenter: "dc0", daily: 1, timeZone: "Nowhere" }),
      ),
    ],
  ])("is deleted if %s", async (_, change) => {
    const left = await leftAfter({ old }, change);
    expect(left).toContain("new");
    expect(left).not.toContain("old");
  });

  it.each<Row>([
    ["there are no rules", (r) => r.db.prisma.retention.deleteMany()],
    ["only another cluster has rules", (r) => r.putRules({ clusterId: "d" })],
    ["only another datacenter has rules", (r) => r.putRules({ datacenter: "dc2" })],
    ["retention is off", (r) => r.putRules({ enabled: false })],
    ["retention is off for its datacenter only", (r) => r.putRules({ id: "h", ...dc1, enabled: false })],
    ["its cluster was removed", (r) => r.db.prisma.cluster.deleteMany()],
    ["the rules were changed within the last hour", changeRules(hourMs - 1)],
    [
      "the rules were just changed, and the clock jumped ahead",
      inTurn(changeRules(0), (r) => r.setClock(dayMs)),
    ],
    [
      "it is below the minimum age, and the clock jumped ahead",
      inTurn<Fixture>(
        (r) => r.putRules({ leastDays: 3 }),
        (r) => r.setClock(9 * dayMs),
      ),
    ],
    ["its datacenter is being restored", restore],
    ["many records were removed after it", emptyAfter(daysAgo(2))],
    ["the database may be outdated", outdate],
    ["the search for losses waits for a download", (r) => Object.assign(r.hooks, { search: () => false })],
    [
      "the database may be outdated, and the clock is behind",
      inTurn(
        (r) => r.setClock(-9 * dayMs),
        outdate,
        (r) => r.setClock(0),
      ),
    ],
    ["it was imported later, but is from before the database was found to be outdated", addLater(ago(0))],
    ["the latest attempt failed", fail],
    ["the latest snapshot is stale", attempt({ state: "stale" })],
    ["the latest snapshot is damaged", attempt({ state: "corrupt" })],
    ["it waits for its first copy", inTurn(wantCopies, (r) => r.pass(12 * dayMs - 1))],
    [
      "it waits for its first copy, and the clock jumped ahead",
      inTurn(wantCopies, (r) => r.setClock(99 * dayMs)),
    ],
    [
      "it has a copy, but many records are gone",
      inTurn(wantCopies, empty, (r) => r.addCopies({ "old@a": {} })),
    ],
    ["it is the latest one with all records", (r) => Object.assign(r.full, { latest: "old" })],
    ["it is the latest one without a loss", (r) => Object.assign(r.full, { withoutLoss: "old" })],
    ["a small loss followed it 29 days ago", lose({ level: "small", seenAt: daysAgo(29) })],
    ["it may have the records of a loss whose snapshot is gone", loseWithoutSnapshot({})],
    ["its critical loss has been open for a year", lose({ seenAt: daysAgo(365) })],
    ["its critical loss ended 29 days ago", lose({ endedAt: daysAgo(29), seenAt: daysAgo(29) })],
    [
      "a loss followed it, and the clock jumped ahead",
      inTurn(lose({ level: "notice" }), (r) => r.setClock(99 * dayMs)),
    ],
    ["a removal of an earlier version kept it", lose({ snapshotId: "new", keepsUpTo: daysAgo(1) })],
    [
      "only the search of the latest snapshot finds its loss",
      (r) => Object.assign(r.hooks, { search: () => lose({})(r) }),
    ],
    ["it is the latest one whose restore is proven", (r) => r.setSnapshot("old", { drillState: "passed" })],
    ["its pin hasn't expired", pinUntil(ago(-1))],
    [
      "its pin has only expired by a clock that jumped ahead",
      inTurn(pinUntil(ago(-1)), (r) => r.setClock(dayMs)),
    ],
    [
      "its pin is from an earlier version, and hasn't expired",
      (r) => r.setSnapshot("old", { pinned: true, pinnedUntil: ago(-1) }),
    ],
    ["its pin has expired, but it is in use", inTurn(pinUntil(ago(0)), inUse("old"))],
    ["it is in use", inUse("old")],
    ["Snapkeep stops", (r) => r.sweep.stop()],
  ])("stays if %s", async (_, change) => {
    expect(await leftAfter({ old }, change)).toEqual(expect.arrayContaining(["new", "old"]));
  });

  it("is deleted if its datacenter only has uploaded snapshots", async () => {
    const left = await leftAfter({ old: { mode: "file" } }, (r) => r.setSnapshot("new", { mode: "file" }));
    expect(left).toEqual(["new"]);
  });

  it("is deleted although only copies have its archive", async () => {
    const fixture = await fixtureWith({ old: { awayAt: ago(0) } });
    await fixture.sweep.runRound();
    expect(fixture.deleted).toEqual(["old"]);
  });
});

describe("a running sweep", () => {
  const meanwhile =
    (change: Step<Fixture>): Step<Fixture> =>
    (r) => {
      r.hooks.afterDeletion = () => r.deleted.length === 1 && change(r);
    };

  it.each<[string, Step<Fixture>, string[]]>([
    ["nothing happens", nothing, ["new"]],
    ["a restore starts", restore, ["01", "02", "new"]],
    ["Snapkeep stops", (r) => r.sweep.stop(), ["01", "02", "new"]],
    ["the next snapshot is pinned", (r) => r.setSnapshot("01", { pinned: true }), ["01", "new"]],
  ])("deletes the oldest first, and keeps the snapshots that must stay if %s", async (_, change, left) => {
    expect(await leftAfter(series(3), meanwhile(change))).toEqual(left);
  });

  it("applies the rules again after 50 deletions, because the latest snapshot may be damaged", async () => {
    const damage = meanwhile((r) => r.setSnapshot("new", { state: "corrupt" }));
    expect(await leftAfter(series(51), damage)).toEqual(["50", "new"]);
  });

  it.each([
    [4, false],
    [5, true],
  ])("after %i failed deletions leaves the next snapshot alone: %s", async (count, stays) => {
    const left = await leftAfter(series(6), inUse(...Object.keys(series(count))));
    expect(left.includes("05")).toBe(stays);
  });
});

describe("on a full disk", () => {
  // Each archive has 10 bytes, and Snapkeep frees up space for two.
  const three = { a: { takenAt: daysAgo(5) }, b: { takenAt: daysAgo(4) }, c: { takenAt: daysAgo(3) } };
  const full = freeBytes(10);
  const notice = lose({ snapshotId: "a", level: "notice" });
  const overQuota = attempt({ failureCode: "storage_full" });
  const copied: Step<Fixture> = (r) => r.addCopies({ "b@a": {} });
  /** The free space is then that of another disk. */
  const unmount: Step<Fixture> = async (r) => {
    for (const id of await r.archives()) await r.local.remove(id);
  };
  const inDc2: Step<Fixture> = (r) =>
    r.addSnapshots({
      x: { datacenter: "dc2", takenAt: daysAgo(5) },
      y: { datacenter: "dc2", takenAt: daysAgo(4) },
    });

  it.each<[string, string[], Step<Fixture>]>([
    ["the next archive still fits", [], inTurn(wantCopies, freeBytes(11))],
    ["snapshots wait for copies", ["a"], inTurn(wantCopies, full)],
    ["the space for two archives has to be freed", ["a", "b"], inTurn(wantCopies, freeBytes(0))],
    ["the latest attempt failed", ["a"], inTurn(fail, full)],
    ["the attempt failed, and only one snapshot has a copy", ["b"], inTurn(wantCopies, copied, fail, full)],
    [
      "the oldest archive isn't on this disk",
      ["b"],
      inTurn(fail, full, (r) => r.setSnapshot("a", { awayAt: ago(0) })),
    ],
    ["the first datacenter frees enough", ["a"], inTurn(wantCopies, inDc2, full)],
    ["a datacenter without a failure frees enough", ["x"], inTurn(wantCopies, inDc2, fail, full)],
    ["only a quota is exceeded", ["a", "b"], overQuota],
    ["a quota is exceeded in one of two datacenters", ["x", "a"], inTurn(wantCopies, inDc2, overQuota)],
    [
      "the attempt failed for another reason, and there is space",
      [],
      attempt({ failureCode: "consul_error" }),
    ],
    [
      "space was already freed after the failed attempt",
      ["a", "b"],
      inTurn(attempt({ failureCode: "storage_full", takenAt: ago(0) }), (r) => r.sweep.runRound()),
    ],
    [
      "the attempt started before the last check, and exceeded the quota later",
      ["a", "b"],
      inTurn(wantCopies, (r) => r.sweep.runRound(), overQuota),
    ],
    ["many records were removed after the first", ["b"], inTurn(emptyAfter(daysAgo(5)), fail, full)],
    ["a notice keeps the first, and ten more archives fit", ["b", "c"], inTurn(notice, freeBytes(100))],
    ["a notice keeps the first, and fewer fit", ["b", "c", "a"], inTurn(notice, freeBytes(99))],
    ["a notice keeps the first, and a quota is exceeded", ["a", "b"], inTurn(notice, overQuota)],
    [
      "a notice and a warning keep the first",
      ["b", "c"],
      inTurn(notice, lose({ snapshotId: "a", level: "warning" }), full),
    ],
    [
      "the loss after the first was over before its second look",
      ["b", "c", "a"],
      inTurn(lose({ snapshotId: "a", isSeenTwice: false, endedAt: ago(0) }), full),
    ],
    ["the database may be outdated", [], inTurn(outdate, fail, full)],
    ["many records are gone", [], inTurn(empty, full)],
    ["many records are gone, and snapshots wait for copies", [], inTurn(empty, wantCopies, fail, full)],
    ["the rules keep all", [], inTurn(fail, full, (r) => r.putRules({ last: 4 }))],
    ["the archive disk isn't mounted", [], inTurn(fail, full, unmount)],
    ["retention is off", [], inTurn(fail, full, (r) => r.putRules({ enabled: false }))],
    ["the rules were just changed", [], inTurn(fail, full, changeRules(0))],
    ["the datacenter is being restored", [], inTurn(fail, full, restore)],
    [
      "a restore starts while the disk is checked",
      [],
      inTurn(fail, (r) =>
        Object.assign(r.disk, { readFreeBytes: async () => r.restoring.add("c/dc1") && 0 }),
      ),
    ],
  ])("if %s, %j are deleted early", async (_, deleted, change) => {
    const fixture = await fixtureWith(three);
    await change(fixture);
    await fixture.sweep.runRound();
    expect(fixture.deleted).toEqual(deleted);
  });

  describe("the snapshot of a folder's token", () => {
    const age =
      (ms: number): Step<Fixture> =>
      (r) =>
        r.setSnapshot("token", { takenAt: ago(ms), startedAt: ago(ms), seenAt: ago(ms) });
    const addHeld: Step<Fixture> = (r) => r.addSnapshots({ held: { takenAt: ago(hourMs) } });

    it.each<[string, string[], Step<Fixture>]>([
      ["it is two hours old", ["token"], full],
      ["it is two hours old, and other holds apply", ["token"], inTurn(wantCopies, fail, full)],
      ["the next archive still fits", [], freeBytes(11)],
      ["it isn't quite two hours old", [], inTurn(age(2 * hourMs - 1), full)],
      [
        "it is only that old by a clock that jumped ahead",
        [],
        inTurn(age(hourMs), (r) => r.setClock(2 * hourMs), full),
      ],
      ["a newer snapshot with another hold frees enough", ["held"], inTurn(addHeld, fail, full)],
      ["that doesn't free enough", ["held", "token"], inTurn(addHeld, fail, freeBytes(0))],
      ["a rule keeps it", [], inTurn(full, (r) => r.putRules({ last: 2 }))],
      ["it is below the minimum age", [], inTurn(full, (r) => r.putRules({ leastDays: 1 }))],
      ["a loss keeps it", [], inTurn(full, lose({ snapshotId: "token" }))],
    ])("if %s, %j are deleted early", async (_, deleted, change) => {
      const fixture = await fixtureWith({ token: { takenAt: ago(2 * hourMs) } });
      await fixture.setSnapshot("new", { takenAt: ago(2), startedAt: ago(2), seenAt: ago(2) });
      await fixture.addSnapshotRequests("token");
      await change(fixture);
      await fixture.sweep.runRound();
      expect(fixture.deleted).toEqual(deleted);
    });
  });

  it("no space counts as missing while the archive disk isn't mounted", async () => {
    const fixture = await fixtureWith(three);
    await inTurn(full, unmount)(fixture);
    expect(await fixture.snapshots.readBytesToFree(true)).toBe(0);
  });
});

describe("the run history", () => {
  const runsOf = ({ db }: Fixture) => db.prisma.retentionRun.findMany({ orderBy: { at: "asc" } });
  const why = (text: RegExp, deleted = 0) => [
    { deleted, kept: 3 - deleted, text: expect.stringMatching(text) },
  ];

  it.each<[string, Step<Fixture>, object[]]>([
    ["deletions", nothing, [{ deleted: 2, freedBytes: 20n, kept: 1, text: null }]],
    ["nothing if the rules keep all", (r) => r.putRules({ last: 3 }), []],
    ["nothing during a restore", inTurn(restore, fail), []],
    ["nothing after a stop", inTurn(fail, (r) => r.sweep.stop()), []],
    ["a loss", empty, why(/^The last snapshot before a loss/)],
    ["a failure", fail, why(/^The latest snapshot failed/)],
    ["a stale snapshot", (r) => r.setSnapshot("new", { state: "stale" }), why(/snapshot is stale/)],
    ["a missing copy", wantCopies, why(/until they have a copy/)],
    ["a refused deletion", inUse("b"), why(/^One snapshot was kept: In use/, 1)],
    ["refused deletions", inUse("a", "b"), why(/^2 snapshots were kept: In use/)],
    ["early deletions", inTurn(fail, freeBytes(0)), why(/^The archive disk was full/, 2)],
  ])("shows %s", async (_, change, runs) => {
    const fixture = await fixtureWith({ a: { takenAt: daysAgo(5) }, b: { takenAt: daysAgo(4) } });
    await change(fixture);
    await fixture.sweep.runRound();
    expect(await runsOf(fixture)).toMatchObject(runs);
  });

  it("has the same reason once per datacenter, and keeps runs for 400 days", async () => {
    const fixture = await fixtureWith({ old: {} });
    await empty(fixture);
    const run = { ...dc1, clusterName: "c", deleted: 1, freedBytes: 1, kept: 1, at: ago(-1) };
    await fixture.store.createRun({ ...run, id: "expired", at: ago(400 * dayMs + 1) });
    await fixture.store.createRun({ ...run, id: "old", at: daysAgo(400) });
    await fixture.store.createRun({ ...run, id: "cluster", clusterId: "d" });
    await fixture.store.createRun({ ...run, id: "datacenter", datacenter: "dc2" });
    await fixture.sweep.runRound();
    await fixture.sweep.runRound();
    expect((await runsOf(fixture)).map(({ deleted }) => deleted)).toEqual([1, 0, 1, 1]);
  });
});
