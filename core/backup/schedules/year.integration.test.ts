import path from "node:path";
import fc from "fast-check";
import { afterEach, beforeEach, expect, it } from "vitest";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { type Database, openDatabase } from "#core/engine/db/index.ts";
import { dayMs, hourMs } from "#core/kernel/durations.ts";
import { AppError } from "#core/kernel/errors.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { removeTempFolder } from "#testing/leftovers.ts";
import { newDataFolder } from "#testing/runtime.ts";
import { createScheduleClock } from "./clock.ts";
import { createScheduleStore, type ScheduleRecord, type ScheduleStore } from "./store.ts";

const stepMs = hourMs;
const begin = Date.parse("2027-01-01T12:00:00Z");
const end = begin + 365 * dayMs;

const daily = planned("berlin", "30 2 * * *", "Europe/Berlin");
const often = planned("york", "15 1,7,13,19 * * *", "America/New_York");
const schedules = [daily, often];

function planned(datacenter: string, cron: string, timeZone: string): ScheduleRecord {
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

type Trouble = { kind: "outage" | "down" | "restore" | "slow"; fromMs: number; hours: number };
const trouble = fc.record({
  kind: fc.constantFrom<Trouble["kind"]>("outage", "down", "restore", "slow"),
  fromMs: fc.integer({ min: 0, max: 360 * 24 }).map((hours) => begin + hours * hourMs),
  hours: fc.integer({ min: 1, max: 70 }),
});

let folder: string;
let db: Database;
let store: ScheduleStore;
beforeEach(async () => {
  folder = newDataFolder();
  db = await openDatabase({ file: path.join(folder, "snapkeep.db"), migrationsFolder });
  // The test simulates no power failures, and a year has thousands of writes.
  await db.prisma.$queryRawUnsafe("PRAGMA synchronous = OFF");
  store = createScheduleStore(db);
});
afterEach(async () => {
  await db.close();
  removeTempFolder(folder);
});

/** Simulates a period with its own clock. `troubles` define the state of Consul and the results of snapshots. */
async function live(troubles: readonly Trouble[]) {
  let nowMs = begin;
  const warnings: string[] = [];
  const verified: { datacenter: string; atMs: number }[] = [];
  const waiting = new Map<string, { untilMs: number; end: () => void }>();
  const isIn = (kind: Trouble["kind"], atMs = nowMs): boolean =>
    troubles.some((one) => one.kind === kind && atMs >= one.fromMs && atMs < one.fromMs + one.hours * hourMs);
  const state = { id: "", state: "verified", failureCode: null, failureText: null };
  const start = () =>
    createScheduleClock({
      store,
      schedules: {
        datacenters: async () =>
          schedules.map((schedule) => ({
            clusterId: "c-1",
            clusterName: "one",
            datacenter: schedule.datacenter ?? "",
            schedule,
          })),
      },
      take: async ({ datacenter }) => {
        if (isIn("outage"))
          throw new AppError({ code: "consul_unreachable", userMessage: "Nobody answers." });
        const id = `${datacenter}@${nowMs}`;
        if (isIn("slow"))
          await new Promise<void>((resolve) =>
            waiting.set(id, { untilMs: nowMs + 9 * hourMs, end: resolve }),
          );
        verified.push({ datacenter, atMs: nowMs });
        return { id };
      },
      snapshots: {
        ended: async (id) => ({ ...state, id }) as SnapshotDetail,
        takenBy: async () => null,
      },
      restoringDatacenters: async () => new Set(isIn("restore") ? ["c-1/berlin", "c-1/york"] : []),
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
    await clock.look();
    if (waiting.size === 0) await clock.stop();
  }
  return { verified, warnings, isIn };
}

/** The date in a time zone, calculated without croner. */
const dayIn = (timeZone: string, at: Date): string => at.toLocaleDateString("sv", { timeZone });

it("over a year with outages, restarts, kills and restores no time is taken twice and none is lost in silence", async () => {
  const [troubles = []] = fc.sample(fc.array(trouble, { minLength: 60, maxLength: 60 }), {
    seed: 16,
    numRuns: 1,
  });
  const { verified, warnings, isIn } = await live(troubles);
  expect(warnings.filter((line) => line.includes("could not"))).toEqual([]);

  for (const { id, datacenter, timeZone } of schedules) {
    const runs = await db.prisma.scheduleRun.findMany({
      where: { scheduleId: id },
      orderBy: { dueAt: "asc" },
    });
    const perDay = id === daily.id ? 1 : 4;
    const days = new Map<string, number>();
    for (const run of runs.filter(({ times }) => times === 1)) {
      const day = dayIn(timeZone, run.dueAt);
      days.set(day, (days.get(day) ?? 0) + 1);
    }
    expect(Math.max(...days.values())).toBe(perDay);
    // The last one may still be running.
    const known = runs.reduce((sum, { times }) => sum + times, 0);
    expect(known).toBeGreaterThanOrEqual(365 * perDay - 1);
    expect(known).toBeLessThanOrEqual(365 * perDay);
    expect(new Set(runs.map(({ state }) => state))).toEqual(
      new Set(["verified", "failed", "missed", ...(perDay === 4 ? ["skipped"] : [])]),
    );
    const taken = verified.filter((one) => one.datacenter === datacenter);
    expect(taken.length).toBe(runs.filter(({ state }) => state === "verified").length);

    // After an interval and an hour without problems, there is a snapshot from that time.
    const spanMs = (perDay === 1 ? 25 : 7) * hourMs + stepMs;
    let calm = 0;
    for (let atMs = begin; atMs < end; atMs += stepMs) {
      calm = (["outage", "down", "restore", "slow"] as const).some((kind) => isIn(kind, atMs))
        ? 0
        : calm + stepMs;
      if (calm <= spanMs + 9 * hourMs) continue;
      expect(
        taken.some((one) => one.atMs > atMs - spanMs && one.atMs <= atMs),
        new Date(atMs).toISOString(),
      ).toBe(true);
    }
  }
});
