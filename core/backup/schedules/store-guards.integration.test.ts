import { expect, it } from "vitest";
import { daysAgo, dc1, prepareDeletionFixtures } from "#testing/fixtures/deletion-fixture.ts";
import { createScheduleStore, type NewScheduleRun } from "./store.ts";

const newFixture = prepareDeletionFixtures();
const dueAt = daysAgo(2);

async function fixtureWithRun(change: Partial<NewScheduleRun>) {
  const { db } = await newFixture();
  const { prisma } = db;
  await prisma.scheduleRun.deleteMany();
  await prisma.scheduleRun.create({
    data: { id: "run", scheduleId: "daily", ...dc1, clusterName: "prod", dueAt, state: "failed", ...change },
  });
  return { prisma, store: createScheduleStore(db) };
}

it.each<[string, number, Partial<NewScheduleRun>]>([
  ["is old and has ended", 0, {}],
  ["is running", 1, { state: "running" }],
  ["will be repeated", 1, { state: "retrying" }],
])("if a run %s, the cleanup leaves %i runs", async (_, count, change) => {
  const { prisma, store } = await fixtureWithRun(change);
  await store.removeRunsBefore(daysAgo(1));
  expect(await prisma.scheduleRun.count()).toBe(count);
});

it.each([
  ["dc1", 1],
  ["dc2", 0],
])("with a run in %s, a viewer of dc1 sees %i runs", async (datacenter, count) => {
  const { store } = await fixtureWithRun({ datacenter });
  expect(await store.countRunsSince(dueAt, null, [dc1])).toBe(count);
  expect(await store.listRunsSince(dueAt, ["failed"], 1, [dc1])).toHaveLength(count);
  expect(await store.listRuns({}, null, 1, [dc1])).toHaveLength(count);
});

it.each([
  ["the same datacenter", true, "c", "dc1"],
  ["another cluster", false, "d", "dc1"],
  ["the whole cluster", false, "c", null],
])("a schedule for %s replaces that of dc1: %s", async (_, replaces, clusterId, datacenter) => {
  const { db } = await newFixture();
  const store = createScheduleStore(db);
  await store.put(
    {
      id: "daily",
      ...dc1,
      cron: "0 3 * * *",
      timeZone: "UTC",
      spreadSeconds: 0,
      mode: "consistent",
      maxStaleMs: 0,
      staleWithoutLeader: false,
      enabled: true,
      byName: "ada",
      createdAt: dueAt,
      updatedAt: dueAt,
    },
    db.prisma,
  );
  expect((await store.findByScope(clusterId, datacenter, db.prisma)) !== null).toBe(replaces);
});
