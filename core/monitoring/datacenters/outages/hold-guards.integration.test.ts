import { expect, it } from "vitest";
import { partialRestoreRow, restoreRow } from "#testing/fixtures/approval-fixture.ts";
import { daysAgo, dc1, prepareDeletionFixtures } from "#testing/fixtures/deletion-fixture.ts";
import { addOutageRetentionHolds } from "./offers.ts";
import { createOutageStore } from "./store.ts";

const openFixture = prepareDeletionFixtures();
const outage = { ...dc1, since: daysAgo(5) };
type Story = {
  endedDaysAgo?: number;
  isDismissed?: true;
  isWithdrawn?: true;
  proof?: { isRecurring: boolean };
  restoredId?: string;
  /** What a rollback of that restore has restored. */
  rollbackId?: string;
  uploadIndex?: number;
  serverIds?: string[];
};
const server = { ID: "old", Address: "127.0.0.1:8300", Suffrage: 0 };
const metaJson = JSON.stringify({
  ID: "",
  Index: 120,
  Term: 2,
  Version: 1,
  Size: 1,
  Configuration: { Servers: [server] },
});
const ended = { endedDaysAgo: 2.9 };
const proven = { endedDaysAgo: 29.9, proof: { isRecurring: false } };
const sighting = { snapshotId: "good", raftIndex: 100, laterIndex: 50, foundAt: "", followsOutage: true };

it.each<[string, Story, string[]]>([
  ["hasn't ended", {}, ["good", "stale"]],
  ["has left an offer", ended, ["stale"]],
  ["ended over three days ago", { endedDaysAgo: 3.1 }, []],
  ["was dismissed", { ...ended, isDismissed: true }, []],
  ["has a proof", proven, ["good", "stale"]],
  ["has a proof, and was dismissed", { ...proven, isDismissed: true }, ["good", "stale"]],
  ["has a proof from over 30 days ago", { ...proven, endedDaysAgo: 30.1 }, []],
  ["has a recurring proof", { ...proven, proof: { isRecurring: true } }, []],
  ["has a proof, but lost no writes after all", { ...proven, isWithdrawn: true }, []],
  ["had its snapshot restored", { ...ended, restoredId: "stale" }, []],
  [
    "had its snapshot restored and rolled back",
    { ...ended, restoredId: "stale", rollbackId: "next" },
    ["stale"],
  ],
  ["got its snapshot back by a rollback", { ...ended, restoredId: "lower", rollbackId: "stale" }, []],
  ["had an equal snapshot restored", { ...ended, restoredId: "equal" }, []],
  [
    "had a snapshot with the same index but a later term restored",
    { ...ended, restoredId: "reused" },
    ["stale"],
  ],
  ["had an older snapshot restored", { ...ended, restoredId: "lower" }, ["stale"]],
  ["has a newer upload from its servers", { uploadIndex: 120, serverIds: ["old"] }, ["good", "upload"]],
  ["has a newer upload that may be from anywhere", { uploadIndex: 120 }, ["good", "stale"]],
])(
  "keeps the right snapshots of an outage that %s",
  async (_, {
    endedDaysAgo,
    isDismissed,
    isWithdrawn,
    proof,
    restoredId,
    rollbackId,
    uploadIndex = 90,
    serverIds = [],
  }, heldIds) => {
    const { db, clock, addSnapshots } = await openFixture();
    await db.prisma.outage.deleteMany();
    await db.prisma.restore.deleteMany();
    const rows = {
      earlier: { state: "stale", takenAt: daysAgo(7), raftIndex: 900 },
      good: { takenAt: daysAgo(6), raftIndex: 100 },
      stale: { state: "stale", takenAt: daysAgo(4.5), raftIndex: 110 },
      equal: { state: "stale", takenAt: daysAgo(4.6), raftIndex: 110 },
      upload: { mode: "file", takenAt: daysAgo(4.2), raftIndex: uploadIndex, metaJson },
      reused: { takenAt: daysAgo(2), raftIndex: 110, raftTerm: 99 },
      lower: { state: "stale", takenAt: daysAgo(4), raftIndex: 105 },
      next: { takenAt: daysAgo(1), raftIndex: 500 },
    } as const;
    await addSnapshots(rows);
    const store = createOutageStore(db);
    await store.begin(outage, serverIds);
    if (endedDaysAgo)
      await store.end(outage, { offer: "new_servers", snapshotId: "stale" }, daysAgo(endedDaysAgo));
    if (proof) await store.putProof(outage, { ...sighting, ...proof }, null, db.prisma);
    if (isWithdrawn) await store.withdrawOffers(dc1, "stale");
    if (isDismissed) await store.dismissOffer(dc1, "stale", db.prisma);
    const restore = (id: string, snapshotId: string, returnOf: string | null) =>
      db.prisma.restore.create({
        data: restoreRow(id, {
          ...dc1,
          snapshotId,
          returnOf,
          state: "succeeded",
          firstByteSentAt: daysAgo(1),
        }),
      });
    if (restoredId) await restore("r-1", restoredId, null);
    if (rollbackId) await restore("r-2", rollbackId, "r-1");
    const getHold = await addOutageRetentionHolds(async () => () => null, { store, clock })(dc1);
    expect(Object.keys(rows).filter((id) => getHold(dc1, { id, takenAt: 0 }) === "outage")).toEqual(heldIds);
  },
);

it.each<[string, NonNullable<Parameters<typeof partialRestoreRow>[1]>, boolean]>([
  ["was applied", {}, true],
  ["has skipped some keys", { state: "partial" }, false],
  ["was undone", { state: "undone" }, false],
  ["is from another snapshot", { snapshotId: "other" }, false],
  ["was before the outage", { appliedAt: daysAgo(6) }, false],
  ["went to another datacenter", { datacenter: "dc2" }, false],
])("an offer with a partial restore that %s", async (_, change, isRestored) => {
  const { db } = await openFixture();
  await db.prisma.recovery.deleteMany();
  const restore = {
    ...dc1,
    state: "applied",
    snapshotId: "stale",
    appliedAt: daysAgo(1),
    ...change,
  } as const;
  await db.prisma.recovery.create({ data: partialRestoreRow("v-1", restore) });
  const store = createOutageStore(db);
  expect(await store.wereOfferedWritesRestored({ ...outage, snapshotId: "stale" })).toBe(isRestored);
});
