import path from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { type Database, openDatabase } from "#core/engine/db/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { removeTempFolder } from "#testing/leftovers.ts";
import { newDataFolder } from "#testing/runtime.ts";
import { createScheduleRunner } from "./clock.ts";
import { createScheduleStore, type ScheduleStore, type SnapshotScheduleRecord } from "./store.ts";

const stepMs = hourMs;
const days = 35;
/** Both zones change their clocks in each of these periods. */
const begins = ["2027-03-05T14:00:00Z", "2027-10-15T14:00:00Z"];

function planned(datacenter: string, cron: string, timeZone: string, begin: number): SnapshotScheduleRecord {
  return {
    id: `h-${datacenter}`,
    clusterId: "c-1",
    datacenter,
    cron,
    timeZone,
    spreadSeconds: 0,
    mode: "consistent",
    maxStaleMs: 0,
    staleWithoutLeader: false,
    enabled: true,
    byName: "ada",
    createdAt: new Date(begin),
    updatedAt: new Date(begin),
  };
}

const kinds = ["outage", "down", "restore", "slow"] as const;
/** Each kind is short once and lasts for days once, and some overlap. The hours count from the start of the period. */
const troubles: { kind: (typeof kinds)[number]; from: number; hours: number }[] = [
  { kind: "outage", from: 20, hours: 3 },
  { kind: "down", from: 57, hours: 5 },
  { kind: "restore", from: 105, hours: 7 },
  { kind: "slow", from: 128, hours: 6 },
  { kind: "outage", from: 255, hours: 60 },
  { kind: "restore", from: 300, hours: 55 },
  { kind: "slow", from: 420, hours: 50 },
  { kind: "down", from: 460, hours: 70 },
  { kind: "outage", from: 640, hours: 30 },
  { kind: "down", from: 660, hours: 2 },
  { kind: "restore", from: 662, hours: 10 },
  { kind: "down", from: 730, hours: 30 },
];

let folder: string;
let db: Database;
let store: ScheduleStore;
beforeEach(async () => {
  folder = newDataFolder();
  db = await openDatabase({ file: path.join(folder, "snapkeep.db"), migrationsFolder });
  // The test simulates no power failures, and a month has hundreds of writes.
  await db.prisma.$queryRawUnsafe("PRAGMA synchronous = OFF");
  store = createScheduleStore(db);
});
afterEach(async () => {
  await db.close();
  removeTempFolder(folder);
});

/** Simulates a period with its own clock. `troubles` define the state of Consul and the results of snapshots. */
async function live(schedules: readonly SnapshotScheduleRecord[], begin: number, end: number) {
  let nowMs = begin;
  const warnings: string[] = [];
  const verified: { datacenter: string; atMs: number }[] = [];
  const waiting = new Map<string, { untilMs: number; end: () => void }>();
  const isIn = (kind: (typeof kinds)[number], atMs = nowMs): boolean => {
    const hour = (atMs - begin) / hourMs;
    return troubles.some((one) => one.kind === kind && hour >= one.from && hour < one.from + one.hours);
  };
  const state = { id: "", state: "verified", failureCode: null, failureText: null };
  const start = () =>
    createScheduleRunner({
      store,
      schedules: {
        listDatacenters: async () =>
          schedules.map((schedule) => ({
            clusterId: "c-1",
            clusterName: "one",
            datacenter: schedule.datacenter ?? "",
            schedule,
          })),
      },
      take: async ({ datacenter }) => {
        if (isIn("outage")) throw new AppError("consul_unreachable", "Nobody answers.");
        const id = `${datacenter}@${nowMs}`;
        if (isIn("slow"))
          await new Promise<void>((resolve) =>
            waiting.set(id, { untilMs: nowMs + 9 * hourMs, end: resolve }),
          );
        verified.push({ datacenter, atMs: nowMs });
        return { id };
      },
      snapshots: {
        waitUntilEnded: async (id) => ({ ...state, id }) as SnapshotDetail,
        findByRequest: async () => null,
      },
      listRestoringDatacenters: async () => new Set(isIn("restore") ? ["c-1/berlin", "c-1/york"] : []),
      clock: { nowMs: () => nowMs, monotonicMs: () => nowMs, seenMs: () => nowMs },
      log: createLogger("warn", { write: (line: string) => void warnings.push(line) }),
    });

  let clock = start();
  let isDown = false;
  for (; nowMs < end; nowMs += stepMs) {
    if (isIn("down")) {
      // The process was killed, so snapshots in progress have no result.
      waiting.clear();
      isDown = true;
      continue;
    }
    if (isDown) {
      clock = start();
      await clock.cleanUpAfterCrash();
      isDown = false;
    }
    for (const [id, { untilMs, end }] of waiting)
      if (untilMs <= nowMs) {
        waiting.delete(id);
        end();
      }
    await clock.replanAndStartDueRuns();
    if (waiting.size === 0) await clock.stop();
  }
  return { verified, warnings, isIn };
}

/** The date in a time zone, calculated without croner. */
const dayIn = (timeZone: string, at: Date): string => at.toLocaleDateString("sv", { timeZone });

it.each(begins)("no run is done twice or dropped without a record, from %s on", async (first) => {
  const begin = Date.parse(first);
  const end = begin + days * dayMs;
  const daily = planned("berlin", "30 2 * * *", "Europe/Berlin", begin);
  const schedules = [daily, planned("york", "15 1,7,13,19 * * *", "America/New_York", begin)];
  const { verified, warnings, isIn } = await live(schedules, begin, end);
  expect(warnings.filter((line) => line.includes("could not"))).toEqual([]);

  for (const { id, datacenter, timeZone } of schedules) {
    const runs = await db.prisma.scheduleRun.findMany({
      where: { scheduleId: id },
      orderBy: { dueAt: "asc" },
    });
    const perDay = id === daily.id ? 1 : 4;
    const byDay = new Map<string, number>();
    for (const run of runs.filter(({ times }) => times === 1)) {
      const day = dayIn(timeZone, run.dueAt);
      byDay.set(day, (byDay.get(day) ?? 0) + 1);
    }
    expect(Math.max(...byDay.values())).toBe(perDay);
    // The last one may still be running.
    const known = runs.reduce((sum, { times }) => sum + times, 0);
    expect(known).toBeGreaterThanOrEqual(days * perDay - 1);
    expect(known).toBeLessThanOrEqual(days * perDay);
    expect(new Set(runs.map(({ state }) => state))).toEqual(
      new Set(["verified", "failed", "missed", ...(perDay === 4 ? ["skipped"] : [])]),
    );
    const taken = verified.filter((one) => one.datacenter === datacenter);
    expect(taken.length).toBe(runs.filter(({ state }) => state === "verified").length);

    // After an interval and an hour without problems, there is a snapshot from that time.
    const spanMs = (perDay === 1 ? 25 : 7) * hourMs + stepMs;
    let calm = 0;
    for (let atMs = begin; atMs < end; atMs += stepMs) {
      calm = kinds.some((kind) => isIn(kind, atMs)) ? 0 : calm + stepMs;
      if (calm <= spanMs + 9 * hourMs) continue;
      expect(
        taken.some((one) => one.atMs > atMs - spanMs && one.atMs <= atMs),
        new Date(atMs).toISOString(),
      ).toBe(true);
    }
  }
});
