import { expect, it } from "vitest";
import type { Prisma } from "#core/engine/db/generated/client.ts";
import { dc1, type SnapshotChange } from "#testing/fixtures/deletion-fixture.ts";
import { prepareHistoryFixtures } from "#testing/fixtures/history-fixture.ts";
import type { WeekBlock } from "../contract.ts";
import { readWeek } from "./week.ts";
import { createWeekStore } from "./week-store.ts";

const newFixture = prepareHistoryFixtures();
const [from, until] = ["2026-12-16T08:00:00.000Z", "2026-12-16T12:00:00.000Z"];
const takenAt = new Date(from);
const nothing = { good: "none", stale: 0, failed: 0, damaged: 0, missed: 0 };

type Rows = {
  snapshot?: SnapshotChange;
  summary?: Partial<Prisma.SnapshotChangeCreateManyInput>;
  run?: Partial<Prisma.ScheduleRunCreateManyInput>;
};

async function weekWith({ snapshot, summary, run }: Rows) {
  const { db, clock, addSnapshots, addSummary } = await newFixture();
  await db.prisma.scheduleRun.deleteMany();
  if (snapshot) await addSnapshots({ s: { takenAt, ...snapshot } });
  if (summary) await addSummary({ takenAt, ...summary });
  const names = { id: "r", scheduleId: "h", snapshotId: "s", clusterName: "prod", ...dc1 };
  if (run)
    await db.prisma.scheduleRun.create({ data: { ...names, dueAt: takenAt, state: "verified", ...run } });
  return readWeek(createWeekStore(db), { ...dc1, objectiveMinutes: 120 }, clock.nowMs());
}

const failed = { state: "failed" } as const;
const everyRow = (change: object): Rows => ({
  snapshot: change,
  summary: change,
  run: { ...change, snapshotId: null },
});
const failures = (change: object): Rows => ({
  snapshot: { ...failed, ...change },
  run: { ...failed, ...change, snapshotId: null },
});

it.each<[string, Rows, Partial<WeekBlock>]>([
  ["a good snapshot", { snapshot: {}, summary: {}, run: {} }, { good: "stored" }],
  ["the summary of a deleted snapshot", { summary: {} }, { good: "deleted" }],
  ["the run of a deleted snapshot", { run: { finishedAt: takenAt } }, { good: "deleted" }],
  ["a run that was made up after the block", { run: { finishedAt: new Date(until) } }, {}],
  ["an upload", { snapshot: { mode: "file" }, summary: { isTaken: false } }, {}],
  ["a failed upload", { snapshot: { mode: "file", ...failed } }, {}],
  ["a stale snapshot and its run", { snapshot: { state: "stale" }, run: { state: "stale" } }, { stale: 1 }],
  ["the run of a deleted stale snapshot", { run: { state: "stale" } }, { stale: 1 }],
  ["a failed snapshot and its run", { snapshot: failed, run: failed }, { failed: 1 }],
  ["a run that failed without a snapshot", { run: { ...failed, snapshotId: null } }, { failed: 1 }],
  ["a snapshot that was damaged later", { snapshot: { state: "corrupt" }, run: {} }, { damaged: 1 }],
  [
    "a snapshot that would crash Consul",
    { snapshot: { loadProblemJson: '{"isCertain":true}' }, summary: {}, run: {} },
    { failed: 1 },
  ],
  ["missed runs", { run: { state: "missed", times: 3 } }, { missed: 3 }],
  ["a skipped run", { run: { state: "skipped" } }, { missed: 1 }],
  ["another datacenter's snapshot", everyRow({ datacenter: "dc2" }), {}],
  ["another cluster's snapshot", everyRow({ clusterId: "other" }), {}],
  ["another datacenter's failures", failures({ datacenter: "dc2" }), {}],
  ["another cluster's failures", failures({ clusterId: "other" }), {}],
  ["a failure before the week", { snapshot: { ...failed, takenAt: new Date("2026-12-12T23:59Z") } }, {}],
])("a block of the week with %s", async (_, rows, expected) => {
  const { blocks } = await weekWith(rows);
  expect(blocks).toContainEqual({ from, until, ...nothing, ...expected });
  for (const block of blocks) if (block.from !== from) expect(block).toMatchObject(nothing);
});

it.each<[SnapshotChange, boolean]>([
  [{}, true],
  [{ state: "stale" }, true],
  [{ state: "corrupt" }, false],
  [{ mode: "file" }, false],
  [{ takenAt: new Date("2030-01-01") }, false],
  [{ datacenter: "dc2" }, false],
  [{ clusterId: "other" }, false],
])("a snapshot with %j is the latest one on a card: %s", async (snapshot, isShown) => {
  expect((await weekWith({ snapshot })).latest !== null).toBe(isShown);
});

it.each([
  [120, "Europe/Berlin", 40, "2026-10-19T22:00", "2026-10-26T11:00"],
  [1_800, "Asia/Kolkata", 7, "2026-10-19T18:30", "2026-10-25T18:30"],
  [900, "Nowhere", 14, "2026-10-20T00:00", "2026-10-26T12:00"],
])(
  "with an RPO of %i min, the week of a clock change in %s has %i blocks",
  async (objectiveMinutes, zone, count, first, last) => {
    const store = createWeekStore((await newFixture()).db);
    const { blocks } = await readWeek(
      store,
      { ...dc1, objectiveMinutes },
      Date.parse("2026-10-26T12:30Z"),
      zone,
    );
    const starts = blocks.map((block) => block.from.slice(0, 16));
    expect([starts.length, starts[0], starts.at(-1)]).toEqual([count, first, last]);
  },
);
