import { expect, it } from "vitest";
import { dayMs } from "#core/kernel/time/durations.ts";
import { restoreRow } from "#testing/fixtures/approval-fixture.ts";
import {
  daysAgo,
  dc1,
  prepareDeletionFixtures,
  type SnapshotChange,
} from "#testing/fixtures/deletion-fixture.ts";
import { allIds, openTracker, snapshotOf } from "#testing/fixtures/outage-rows.ts";
import type { WentBackSighting } from "./proofs.ts";

const openFixture = prepareDeletionFixtures();
type RestoreChange = Parameters<typeof restoreRow>[1];

/** The datacenter went back between the snapshots `a` and `b`. */
async function openScene(laterIds = allIds) {
  const scene = await openTracker(await openFixture());
  const { store, tracker } = scene;
  await scene.addSnapshots({
    first: snapshotOf(["s0", ...allIds], 8, 50),
    a: snapshotOf(allIds, 6, 100),
    b: snapshotOf(laterIds, 4, 60),
  });
  async function prove(laterId = "b", more: Partial<WentBackSighting> = {}): Promise<void> {
    const later = (await store.findTakenSnapshot(dc1, laterId)) ?? expect.unreachable();
    await tracker.recordProof(
      dc1,
      (await store.findLatestSnapshotEndedBy(dc1, later.seenMs)) ?? expect.unreachable(),
      {
        ...later,
        ...more,
      },
    );
  }
  return { ...scene, prove };
}

it.each<[string, SnapshotChange, string]>([
  ["a consistent snapshot", {}, "between"],
  ["a verified snapshot in stale mode", { mode: "stale" }, "between"],
  ["one that the wall clock dates later", { takenAt: daysAgo(1) }, "between"],
  ["a stale snapshot", { state: "stale" }, "a"],
  ["a file", { mode: "file" }, "a"],
  ["another datacenter's snapshot", { datacenter: "dc2" }, "a"],
  ["one that was still running", { durationMs: dayMs + 1 }, "a"],
])("with %s in between, the right one is offered", async (_, change, offeredId) => {
  const { addSnapshots, prove, offeredIds } = await openScene();
  await addSnapshots({ between: { ...snapshotOf(allIds, 5, 110), ...change } });
  await prove();
  expect(await offeredIds()).toEqual([offeredId]);
});

const ran = (fromDays: number, toDays: number) => ({
  firstByteSentAt: daysAgo(fromDays),
  answeredAt: daysAgo(toDays),
  finishedAt: daysAgo(toDays),
  consulStatus: 200,
});

it.each<[string, RestoreChange, string[]]>([
  ["ran in between", ran(5, 5), []],
  ["began before the earlier snapshot", ran(7, 5), []],
  ["has an unknown outcome", { ...ran(5, 5), state: "unknown" }, []],
  ["followed its safety snapshot with a wrong clock", { ...ran(9, 9), safetySnapshotId: "a" }, []],
  ["failed", { ...ran(5, 5), state: "failed" }, ["a"]],
  ["was in another datacenter", { ...ran(5, 5), datacenter: "dc2" }, ["a"]],
  ["had ended before", ran(7, 7), ["a"]],
  ["was only being compared any more", { ...ran(7, 7), finishedAt: daysAgo(5) }, ["a"]],
  ["could still arrive", { ...ran(6.001, 6.001), consulStatus: 504, state: "unknown" }, []],
  ["arrived late", { ...ran(6.001, 6.001), consulStatus: 504, checkedAt: daysAgo(5.999) }, []],
  ["had just been proven", { ...ran(6.001, 6.001), consulStatus: 504, checkedAt: daysAgo(6.001) }, ["a"]],
  ["came later", ran(3, 3), ["a"]],
])("judges a pair beside a restore that %s", async (_, restore, offered) => {
  const { db, prove, offeredIds } = await openScene();
  await db.prisma.restore.create({ data: restoreRow("r-1", { ...dc1, ...restore }) });
  await prove();
  expect(await offeredIds()).toEqual(offered);
});

it.each([
  ["a server that autopilot had removed", ["s0"], false, ["a"]],
  ["only new servers", ["s8", "s9"], false, []],
  ["new servers that have data", ["s8", "s9"], true, ["a"]],
])("judges a snapshot of %s", async (_, serverIds, hasData, offered) => {
  const { prove, offeredIds } = await openScene(serverIds);
  await prove("b", { hasData });
  expect(await offeredIds()).toEqual(offered);
});

it.each<[string, SnapshotChange, string[]]>([
  ["a snapshot that Snapkeep took", {}, ["a"]],
  ["a found copy of one", { mode: "file", requestLine: "file 20260101T000000Z-other.snap" }, ["a"]],
  ["an upload", { mode: "file" }, []],
  ["a file from the archive folder", { mode: "file", requestLine: "file other.snap (archive folder)" }, []],
  ["another datacenter's snapshot", { datacenter: "dc2" }, []],
  ["a later snapshot", { takenAt: daysAgo(1) }, []],
])("judges empty servers that are only listed in %s", async (_, change, offered) => {
  const { addSnapshots, prove, offeredIds } = await openScene(["s8", "s9"]);
  await addSnapshots({ other: { ...snapshotOf(["s8", "s9"], 7, 10), ...change } });
  await prove();
  expect(await offeredIds()).toEqual(offered);
});

it("a second proof against a snapshot neither repeats the audit entry nor undoes a dismissal", async () => {
  const { db, store, prove, offeredIds, auditActions } = await openScene();
  await prove();
  await store.dismissOffer(dc1, "a", db.prisma);
  await prove();
  expect([await offeredIds(), auditActions]).toEqual([[], ["datacenter.went_back"]]);
});

it("an outage that ended with all old IDs still gets an offer, of its newer stale snapshot", async () => {
  const { store, check, prove, addSnapshots } = await openScene();
  await addSnapshots({ stale: { ...snapshotOf(allIds, 4.5, 120), state: "stale" } });
  await check({ state: "no_leader" });
  await check({ state: "ok" });
  expect(await store.listOpenOrOffered()).toEqual([]);
  await prove();
  expect(await store.listOpenOrOffered()).toMatchObject([
    { snapshotId: "stale", forkIndex: null, proof: { followsOutage: true } },
  ]);
});

it("the good snapshot of an outage doesn't replace an earlier one, because it can be depleted", async () => {
  const { store, tracker, check, offeredIds } = await openScene();
  await check({ state: "no_leader" });
  await check({ state: "ok" });
  const taken = async (id: string) => (await store.findTakenSnapshot(dc1, id)) ?? expect.unreachable();
  await tracker.recordProof(dc1, await taken("first"), await taken("b"));
  expect(await offeredIds()).toEqual(["first"]);
});

it.each([
  [29, true],
  [31, false],
])("going back a third time, %i days after the first, is recurring: %s", async (days, isRecurring) => {
  const { store, prove, pass, addSnapshots } = await openScene();
  await prove();
  pass(days * dayMs);
  await addSnapshots({ c: snapshotOf(allIds, 0.5 - days, 55), d: snapshotOf(allIds, -days, 50) });
  await prove("c");
  await prove("d");
  expect((await store.listOpenOrOffered()).map(({ proof }) => proof?.isRecurring)).toEqual([
    isRecurring,
    false,
    false,
  ]);
});

it.each([
  [40, []],
  [39, ["a"]],
])(
  "after a dismissed fork at 40, a snapshot that allows one up to %i offers %j",
  async (highestFork, offered) => {
    const { db, store, tracker, offeredIds } = await openScene();
    const outage = { ...dc1, since: daysAgo(5) };
    await store.begin(outage, allIds);
    await store.end(outage, { offer: "behind", snapshotId: "a", forkIndex: 40 }, daysAgo(0));
    await store.dismissOffer(dc1, "a", db.prisma);
    const taken = async (id: string) => (await store.findTakenSnapshot(dc1, id)) ?? expect.unreachable();
    await tracker.recordProof(dc1, await taken("a"), { ...(await taken("b")), highestFork });
    expect(await offeredIds()).toEqual(offered);
  },
);
