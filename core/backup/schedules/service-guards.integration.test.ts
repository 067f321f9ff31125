import { expect, it } from "vitest";
import type { TakeInput } from "#core/backup/snapshots/contract.ts";
import { daysAgo, dc1, type SnapshotChange } from "#testing/fixtures/deletion-fixture.ts";
import { prepareRetentionFixtures } from "#testing/fixtures/retention-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { runListInput, type SaveScheduleInput, saveScheduleInput } from "./contract.ts";
import { performScheduledRun } from "./run.ts";
import { createScheduleService } from "./service.ts";
import { createScheduleStore, type SnapshotScheduleRecord } from "./store.ts";

type ScheduleChange = Partial<SaveScheduleInput>;
const newFixture = prepareRetentionFixtures();

/** By default, a daily schedule of dc1 with a failed run. */
async function fixtureWith(change: ScheduleChange = {}) {
  const fixture = await newFixture();
  const { prisma } = fixture.db;
  await prisma.scheduleRun.deleteMany();
  await prisma.schedule.deleteMany();
  await fixture.addCluster("c");
  const store = createScheduleStore(fixture.db);
  const listDatacenterNames = (clusterId: string) => (clusterId === "c" ? ["dc1"] : []);
  const service = createScheduleService({ ...fixture, store, health: { listDatacenterNames } });
  const save = (more: ScheduleChange) =>
    service.save(saveScheduleInput.parse({ ...dc1, cron: "0 3 * * *", ...more }), "ada", prisma);
  const { after: schedule } = await save(change);
  const run = await prisma.scheduleRun.create({
    data: {
      id: "run",
      scheduleId: schedule.id,
      ...dc1,
      clusterName: "c",
      dueAt: daysAgo(1),
      state: "failed",
    },
  });
  return { ...fixture, prisma, store, service, save, schedule, run };
}

it.each([
  ["dc1", "dc1", 1],
  [null, "dc1", 1],
  ["dc1", "dc2", 0],
])(
  "with a schedule for the datacenter %s, a viewer of %s sees %i in each list",
  async (datacenter, own, count) => {
    const { service } = await fixtureWith({ datacenter });
    const reach = [{ ...dc1, datacenter: own }];
    const { schedules, places } = await service.list(reach);
    const recent = await service.readRecentRuns(reach);
    const { rows } = await service.listRuns(runListInput.parse({}), reach);
    for (const list of [schedules, places, recent.places, recent.bad, rows]) expect(list).toHaveLength(count);
    expect(recent).toMatchObject({ count, badCount: count });
  },
);

it.each<[string, boolean, number, Partial<SnapshotScheduleRecord>]>([
  ["is on", true, 1, {}],
  ["is off", false, 1, { enabled: false }],
  ["is of a removed cluster", false, 0, { clusterId: "d", datacenter: "dc2" }],
])("a schedule that %s has a next run: %s, and is listed %i times", async (_, promises, count, change) => {
  const { service, prisma } = await fixtureWith();
  await prisma.schedule.updateMany({ data: change });
  const { schedules, places } = await service.list(null);
  expect(schedules).toHaveLength(count);
  expect(places.map(({ nextAt }) => nextAt !== null)).toEqual([promises]);
  expect((await service.loadRunTimesUntil(daysAgo(-1)))(dc1)).toHaveLength(Number(promises));
});

it("a datacenter keeps its own schedule when its cluster gets one", async () => {
  const { save, service } = await fixtureWith();
  await save({ datacenter: null, cron: "0 * * * *" });
  expect((await service.loadRunTimesUntil(daysAgo(-1)))(dc1)).toHaveLength(1);
});

it.each<[string, boolean, RegExp, ScheduleChange]>([
  ["another time", true, /^ok/, { cron: "0 4 * * *" }],
  ["the same values", false, /^ok/, {}],
  ["a day that never comes", false, /^invalid_input/, { cron: "0 0 31 2 *" }],
  ["an ambiguous time zone", false, /^invalid_input/, { timeZone: "IST" }],
  ["an unknown cluster", false, /^not_found/, { clusterId: "d" }],
])("saving %s changes the schedule: %s", async (_, changes, outcome, change) => {
  const { save, store, schedule, pass } = await fixtureWith();
  pass(1_000);
  expect(await refusal(save(change))).toMatch(outcome);
  expect((await store.list()).map(({ updatedAt }) => updatedAt > schedule.updatedAt)).toEqual([changes]);
});

it.each([false, true])("a schedule stays as it is if the settings file manages it: %s", async (isManaged) => {
  const { save, service, store, schedule, managed, prisma } = await fixtureWith();
  managed.markAsManaged("settings.yaml", isManaged ? [schedule.id] : []);
  await refusal(save({ enabled: false }));
  await refusal(service.remove(schedule.id, prisma));
  expect(await store.list()).toEqual(isManaged ? [schedule] : []);
});

/** Runs the schedule. Each snapshot that it asks for has ended like `snapshot`. */
async function runWith(snapshot: SnapshotChange, change: ScheduleChange, attempts = 0) {
  const fixture = await fixtureWith(change);
  await fixture.addSnapshots({ s: snapshot });
  const modes: TakeInput["mode"][] = [];
  const take = async ({ mode }: TakeInput) => {
    modes.push(mode);
    return { id: "s" };
  };
  const deps = { ...fixture, take, stopping: AbortSignal.timeout(2_000) };
  await performScheduledRun(deps, { ...fixture.run, attempts }, fixture.schedule);
  return { modes, run: await fixture.prisma.scheduleRun.findFirstOrThrow() };
}

it.each<[NonNullable<SnapshotChange["failureCode"]>, ScheduleChange, string[]]>([
  ["consul_no_leader", {}, ["consistent", "stale"]],
  ["consul_no_leader", { staleWithoutLeader: false }, ["consistent"]],
  ["consul_no_leader", { mode: "stale" }, ["stale"]],
  ["storage_full", {}, ["consistent"]],
])("after the failure %s, a schedule with %j has tried %j", async (failureCode, change, modes) => {
  expect((await runWith({ state: "failed", failureCode }, change)).modes).toEqual(modes);
});

it.each<[SnapshotChange, number, string]>([
  [{ state: "verified" }, 0, "verified"],
  [{ state: "stale" }, 0, "stale"],
  [{ state: "cancelled" }, 0, "failed"],
  [{ state: "failed" }, 0, "retrying"],
  [{ state: "failed" }, 3, "failed"],
  [{ state: "failed", failureCode: "stopping" }, 3, "retrying"],
  [{ state: "taking" }, 3, "retrying"],
])("with the snapshot %j after %i failed attempts, the run is %s", async (snapshot, attempts, state) => {
  expect((await runWith(snapshot, {}, attempts)).run.state).toBe(state);
});
