import { afterAll, beforeAll, expect, it } from "vitest";
import type { Database } from "#core/engine/db/index.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { openTestDatabase } from "#testing/test-records.ts";
import { trendsInput } from "../contract.ts";
import { createSnapshotStore } from "../store.ts";
import { loadSnapshotTrends } from "./trends.ts";

const count = 10_000;
const startMs = Date.now() - 365 * dayMs;
const timeOf = (n: number): Date => new Date(startMs + (n * 365 * dayMs) / count);
const dc = { clusterId: "c-year", datacenter: "dc1" };
const common = { ...dc, clusterName: "year", byName: "ada", correlationId: "x-1", startedAt: timeOf(0) };
const usual = (n: number) =>
  ({
    ...common,
    id: `s-${n}`,
    takenAt: timeOf(n),
    state: "verified",
    source: "api",
    mode: "stale",
    archiveBytes: 10_000 + n,
    durationMs: 100,
    lastContactMs: 10,
  }) as const;
const unusual = [
  { id: "s-largest", archiveBytes: 5_000_000_000 },
  { id: "s-smallest", archiveBytes: 1 },
  { id: "s-slowest", durationMs: 9_000 },
  { id: "s-stalest", lastContactMs: 4_000 },
  { id: "s-failed", state: "failed", archiveBytes: null },
  { id: "s-no-leader", state: "stale", lastContactMs: 0, knownLeader: false },
  { id: "s-file", mode: "file", lastContactMs: null },
  { id: "s-no-cluster", mode: "file", clusterId: null },
  { id: "s-no-datacenter", mode: "file", datacenter: null },
] as const;
let snapkeep: TestRuntime;
let db: Database;
const read = (filter: object, reach: Reach = null) =>
  loadSnapshotTrends(createSnapshotStore(db), Date.now(), reach, trendsInput.parse(filter));

beforeAll(async () => {
  snapkeep = await startRuntime({ consulAddress: "127.0.0.1:1" });
  // It would notice that these rows have no archives, and mark them.
  await snapkeep.stop();
  db = await openTestDatabase(snapkeep.dataFolder);
  for (let at = 0; at < count; at += 1_000)
    await db.prisma.snapshot.createMany({ data: Array.from({ length: 1_000 }, (_, n) => usual(at + n)) });
  await db.prisma.snapshot.createMany({ data: unusual.map((row, n) => ({ ...usual(4_050 + n), ...row })) });
  const restore = { ...common, phase: "done", snapshotId: "s-1", reason: "", bytesTotal: 1 } as const;
  await db.prisma.restore.createMany({
    data: [
      { ...restore, id: "r-sent", state: "succeeded", firstByteSentAt: timeOf(7) },
      { ...restore, id: "r-declined", state: "declined" },
    ],
  });
  // A history that grew over a year has statistics, by which PostgreSQL chooses the index.
  if (db.dialect.database === "postgresql") await db.prisma.$executeRaw`ANALYZE "Snapshot"`;
});
afterAll(async () => {
  await db?.close();
  await snapkeep?.remove();
});

it.each([
  ["size", ["s-largest", "s-smallest", "s-file"]],
  ["duration", ["s-slowest"]],
  ["staleness", ["s-stalest"]],
] as const)(
  "a year is thinned without hiding its ends, a failure or a peak in %s",
  async (measure, peaks) => {
    const [trend] = (await read({ ...dc, measure })).trends;
    const ids = trend?.points.map(({ id }) => id);
    expect(ids).toEqual(expect.arrayContaining(["s-0", "s-9999", "s-failed", "s-no-leader", ...peaks]));
    expect(ids?.length).toBeLessThan(130);
    expect(trend).toMatchObject({ isThinned: true, restores: [{ id: "r-sent" }] });
  },
);

it("a short period has all its snapshots, and leaves out meaningless values", async () => {
  const period = { from: timeOf(4_000).toISOString(), to: timeOf(4_100).toISOString() };
  const [trend] = (await read({ ...dc, ...period })).trends;
  expect(trend).toMatchObject({ isThinned: false, restores: [], points: { length: 107 } });
  expect(Object.fromEntries(trend?.points.map((point) => [point.id, point]) ?? [])).toMatchObject({
    "s-4000": { takenAt: period.from, isFile: false, size: 14_000, duration: 100, staleness: 10 },
    "s-file": { isFile: true, duration: null },
    "s-failed": { size: null, duration: null },
    "s-no-leader": { staleness: null },
  });
});

it("files without a complete label have trends of their own, which a role for one datacenter doesn't see", async () => {
  const { trends } = await read({});
  expect(trends.map(({ points }) => points[0]?.id)).toEqual(["s-no-datacenter", "s-0", "s-no-cluster"]);
  expect(await read({}, [dc])).toMatchObject({
    matching: 1,
    trends: [dc],
  });
  const stranger = [{ ...dc, datacenter: "dc2" }];
  expect(await read({}, stranger)).toEqual({
    datacenters: [],
    matching: 0,
    trends: [],
  });
});
