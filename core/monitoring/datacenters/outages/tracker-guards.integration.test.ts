import { expect, it } from "vitest";
import { daysAgo, dc1, prepareDeletionFixtures } from "#testing/fixtures/deletion-fixture.ts";
import { createOutageStore } from "./store.ts";
import { createOutageTracker, type Reading } from "./tracker.ts";

const openFixture = prepareDeletionFixtures();
const allIds = ["s1", "s2", "s3"];

function snapshotOf(serverIds: string[], days: number, raftIndex: number) {
  const Servers = serverIds.map((ID) => ({ ID, Address: `${ID}:8300`, Suffrage: 0 }));
  const meta = { ID: "", Index: raftIndex, Term: 2, Version: 1, Size: 1, Configuration: { Servers } };
  return { takenAt: daysAgo(days), raftIndex, metaJson: JSON.stringify(meta) };
}

it.each([
  ["a leader that no check has seen separates two outages", 3, allIds, "between"],
  ["a check from before the recovery begins no second outage", 4.5, ["s1"], "before"],
])("%s", async (_, checkedDaysAgo, serverIds, offeredId) => {
  const { db, clock, addSnapshots } = await openFixture();
  await db.prisma.outage.deleteMany();
  const store = createOutageStore(db);
  const reading: Reading = {
    ...dc1,
    state: "no_leader",
    sinceMs: daysAgo(5).getTime(),
    checkedAt: daysAgo(checkedDaysAgo).toISOString(),
    serverIds: allIds,
    raftIndex: null,
    consulVersion: "1.8.7",
  };
  const health = { lastReadings: () => [reading] };
  const tracker = createOutageTracker({ store, clock, health, clusters: { exists: async () => true } });
  await addSnapshots({ before: snapshotOf(allIds, 6, 100) });
  await tracker.update();
  await addSnapshots({ between: snapshotOf(serverIds, 4, 110) });
  await tracker.update();
  await tracker.update();
  expect(await store.list()).toMatchObject([{ offer: null }]);

  await addSnapshots({ afterPeersJson: snapshotOf(["s1"], 2, 140) });
  reading.state = "ok";
  await tracker.update();
  expect((await store.list()).map(({ snapshotId }) => snapshotId)).toEqual([offeredId]);
});
