import path from "node:path";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { openDatabase } from "#core/engine/db/index.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { removeTempFolder } from "#testing/leftovers.ts";
import { newDataFolder } from "#testing/runtime.ts";
import { createScheduleRunner } from "./clock.ts";
import { createScheduleStore, type SnapshotScheduleRecord } from "./store.ts";

const begin = Date.parse("2027-01-01T12:10:00Z");
const schedule: SnapshotScheduleRecord = {
  id: "h-1",
  clusterId: "c-1",
  datacenter: "dc1",
  cron: "0 2,14 * * *",
  timeZone: "UTC",
  spreadSeconds: 0,
  mode: "consistent",
  maxStaleMs: 0,
  staleWithoutLeader: false,
  enabled: true,
  byName: "ada",
  createdAt: new Date(begin),
  updatedAt: new Date(begin),
};
const dc = { clusterId: "c-1", clusterName: "one", datacenter: "dc1", schedule };

/** Periods in hours, with the error of the clock in hours, and whether Snapkeep restarts at their start. */
const spans = fc.array(
  fc.record({
    hours: fc.integer({ min: 1, max: 40 }),
    wrong: fc.oneof(fc.constant(0), fc.integer({ min: -200, max: 200 })),
    isStart: fc.boolean(),
  }),
  { minLength: 2, maxLength: 14 },
);

it("whenever the clock passes a time of the schedule, a snapshot is taken, however it was set before", async () => {
  const folder = newDataFolder();
  const db = await openDatabase({ file: path.join(folder, "snapkeep.db"), migrationsFolder });
  await db.prisma.$queryRawUnsafe("PRAGMA synchronous = OFF");
  const store = createScheduleStore(db);
  await fc.assert(
    fc.property(spans, async (all) => {
      await db.prisma.scheduleRun.deleteMany();
      const taken = new Set<number>();
      let [trueMs, wrongMs] = [begin, 0];
      const start = () =>
        createScheduleRunner({
          store,
          schedules: { listDatacenters: async () => [dc] },
          take: async () => {
            taken.add(trueMs);
            return { id: String(trueMs) };
          },
          snapshots: {
            waitUntilEnded: async (id) =>
              ({ id, state: "verified", failureCode: null, failureText: null }) as SnapshotDetail,
            findByRequest: async () => null,
          },
          listRestoringDatacenters: async () => new Set<string>(),
          clock: { nowMs: () => trueMs + wrongMs, monotonicMs: () => trueMs, seenMs: () => trueMs },
          log: createLogger("silent"),
        });
      let clock = start();
      for (const { hours, wrong, isStart } of all) {
        wrongMs = wrong * hourMs;
        if (isStart) clock = start();
        for (let hour = 0; hour < hours; hour += 1) {
          await clock.replanAndStartDueRuns();
          await clock.stop();
          trueMs += hourMs;
          const isDue = [2, 14].includes(new Date(trueMs + wrongMs).getUTCHours());
          await clock.replanAndStartDueRuns();
          await clock.stop();
          if (isDue) expect(taken, new Date(trueMs + wrongMs).toISOString()).toContain(trueMs);
        }
      }
    }),
    { numRuns: 20 },
  );
  await db.close();
  removeTempFolder(folder);
});
