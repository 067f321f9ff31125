import { expect, it } from "vitest";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { daysAgo, dc1 } from "#testing/fixtures/deletion-fixture.ts";
import { prepareRetentionFixtures } from "#testing/fixtures/retention-fixture.ts";
import {
  createDrillStore,
  type DrillRecord,
  type DrillScheduleRecord,
  formatDrillSlotName,
} from "./store.ts";

const newFixture = prepareRetentionFixtures();
const now = daysAgo(0);

/** By default, the schedule `daily` of dc1, and a passed drill of the snapshot `s`. */
async function fixtureWith(drill: Partial<DrillRecord>, schedule: Partial<DrillScheduleRecord> = {}) {
  const fixture = await newFixture();
  const { prisma } = fixture.db;
  await prisma.drill.deleteMany();
  await prisma.drillSchedule.deleteMany();
  await prisma.drillSchedule.create({
    data: {
      id: "daily",
      ...dc1,
      cron: "0 3 * * *",
      byName: "ada",
      createdAt: now,
      updatedAt: now,
      ...schedule,
    },
  });
  const store = createDrillStore(fixture.db);
  await store.create({
    id: "drill",
    ...dc1,
    clusterName: "prod",
    state: "passed",
    phase: "done",
    snapshotId: "s",
    trigger: "schedule",
    byName: "ada",
    startedAt: now,
    correlationId: "x",
    ...drill,
  });
  return { ...fixture, store };
}

it.each<[string, boolean, Partial<DrillRecord>]>([
  ["has passed", true, {}],
  ["is running", false, { state: "running" }],
  ["was cancelled", false, { state: "cancelled" }],
  ["is of another cluster", false, { clusterId: "d" }],
  ["is of another datacenter", false, { datacenter: "dc2" }],
])("a drill that %s decides the alert of dc1: %s", async (_, decides, change) => {
  const { store } = await fixtureWith(change);
  expect((await store.findLatestFinished(dc1)) !== null).toBe(decides);
});

it.each([
  ["passed", true],
  ["differs", false],
  ["failed", false],
] as const)("a drill with the result %s proves its datacenter: %s", async (state, isProven) => {
  const { addSnapshots, snapshots } = await fixtureWith({ state });
  await addSnapshots({ s: { drillState: state, drilledAt: now } });
  expect((await snapshots.findLatestProofs()).has(toScopeKey(dc1))).toBe(isProven);
});

it.each<[string, boolean, boolean, Partial<DrillScheduleRecord>]>([
  ["is on", true, true, {}],
  ["is off", false, true, { enabled: false }],
  ["is of another cluster", false, false, { clusterId: "d" }],
  ["is of another datacenter", false, false, { datacenter: "dc2" }],
])("a schedule that %s counts for dc1: %s, and its viewers see it: %s", async (_, counts, isSeen, change) => {
  const { store } = await fixtureWith({}, change);
  expect((await store.findEnabledSchedule(dc1)) !== null).toBe(counts);
  expect(await store.listSchedules([dc1])).toHaveLength(isSeen ? 1 : 0);
});

it.each([
  ["daily", 0],
  ["other", 1],
])("removing the schedule %s leaves %i", async (id, count) => {
  const { db, store } = await fixtureWith({});
  await store.removeSchedule(id, db.prisma);
  expect(await store.listSchedules(null)).toHaveLength(count);
});

it.each([
  ["a later time", false, "daily", daysAgo(-1)],
  ["the current time", true, "daily", now],
  ["a time of another schedule", true, "other", daysAgo(-1)],
])(
  "after the clock was set back, %s still counts as already run: %s",
  async (_, isTaken, scheduleId, due) => {
    const slot = formatDrillSlotName(scheduleId, due);
    const { store } = await fixtureWith({ scheduleId, slot });
    await store.rewindSchedule("daily", now);
    expect(await store.isSlotUsed(slot)).toBe(isTaken);
  },
);
