// Uses a separate database with a thousand schedules. Measures the clock while nothing is due, the delay of the last
// snapshot when all are due at once, and the planning of retention for many snapshots.
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Candidate, plan } from "#core/backup/retention/plan.ts";
import { createScheduleClock, createScheduleStore } from "#core/backup/schedules/index.ts";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { openDatabase } from "#core/engine/db/index.ts";
import { systemClock } from "#core/kernel/clock.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";

const schedules = Number(process.argv[2]);
const snapshots = Number(process.argv[3]);

async function measureClock() {
  const folder = makeTempFolder("snapkeep-bench-");
  const file = path.join(folder, "snapkeep.db");
  const db = await openDatabase({ file, migrationsFolder: path.resolve("prisma/migrations") });
  const store = createScheduleStore(db);
  const saved = new Date();
  // Late enough to measure the cost of waiting.
  const dueAt = Math.ceil((Date.now() + 15_000) / 60_000) * 60_000;
  const datacenters = Array.from({ length: schedules }, (_, index) => ({
    clusterId: "c-1",
    clusterName: "one",
    datacenter: `dc${index}`,
    schedule: {
      id: `h-${index}`,
      clusterId: "c-1",
      datacenter: `dc${index}`,
      cron: `${new Date(dueAt).getUTCMinutes()} * * * *`,
      timeZone: "UTC",
      spreadSeconds: 0,
      mode: "consistent" as const,
      maxStaleMs: 0,
      staleWithoutLeader: false,
      enabled: true,
      byName: "bench",
      createdAt: saved,
      updatedAt: saved,
    },
  }));
  const begun: number[] = [];
  const clock = createScheduleClock({
    store,
    schedules: { datacenters: async () => datacenters },
    take: async ({ datacenter }) => {
      begun.push(Date.now());
      return { id: datacenter };
    },
    snapshots: {
      ended: async (id) =>
        ({ id, state: "verified", failureCode: null, failureText: null }) as SnapshotDetail,
      findByRequest: async () => null,
    },
    restoringDatacenters: async () => new Set<string>(),
    clock: { ...systemClock, seenMs: systemClock.nowMs },
    log: createLogger("silent"),
  });
  clock.start();
  await sleep(3_000);
  const [before, beforeMs] = [process.cpuUsage(), performance.now()];
  await sleep(dueAt - Date.now() - 1_000);
  const { user, system } = process.cpuUsage(before);
  const idleShare = (user + system) / 1_000 / (performance.now() - beforeMs);
  while (begun.length < schedules && Date.now() < dueAt + 30_000) await sleep(100);
  await clock.halt();
  await clock.stop();
  const late = begun.map((at) => at - dueAt).sort((a, b) => a - b);
  await db.close();
  removeTempFolder(folder);
  return { idleShare, begun: begun.length, medianMs: late[Math.floor(late.length / 2)], lastMs: late.at(-1) };
}

function measurePlan(): number {
  const now = Date.now();
  const all = Array.from({ length: snapshots }, (_, index): Candidate => {
    const takenAt = now - index * 5 * 60_000;
    return {
      id: `s-${index}`,
      state: "verified",
      takenAt,
      receivedAt: takenAt,
      pinned: false,
      isProven: false,
    };
  });
  const rules = { last: 24, hourly: 48, daily: 30, weekly: 12, monthly: 12, yearly: 3, leastDays: 1 };
  const times = Array.from({ length: 9 }, () => {
    const begin = performance.now();
    plan(all, { ...rules, timeZone: "Europe/Berlin" }, now);
    return performance.now() - begin;
  });
  return times.sort((a, b) => a - b)[4] ?? 0;
}

process.stdout.write(`${JSON.stringify({ planMs: measurePlan(), ...(await measureClock()) })}\n`);
