import { z } from "zod";
import { type Database, readSetting, writeSetting } from "#core/engine/db/index.ts";
import type { Clock } from "#core/kernel/clock.ts";
import { minuteMs } from "#core/kernel/durations.ts";
import { groupBy } from "#core/kernel/group-by.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { keyOf } from "#core/kernel/permission.ts";
import { storedJson } from "#core/kernel/stored-json.ts";
import type { ClusterView, DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { holdsFor } from "#core/platform/clusters/names.ts";
import { runAllowanceMinutes } from "./names.ts";
import { longestGapMinutes, objectiveOf } from "./objective.ts";
import { nextStart } from "./slots.ts";
import type { ScheduleRecord, ScheduleStore } from "./store.ts";

const settingKey = "schedules.objectives";
const inForce = z.object({
  minutes: z.number(),
  /** The run that a shorter objective waits for, and when its schedule was saved. */
  firstRun: z.object({ atMs: z.number(), savedMs: z.number() }).optional(),
});
type InForce = z.infer<typeof inForce>;
/** By `keyOf`, for the datacenters whose objective follows a schedule. */
type AllInForce = Record<string, InForce>;
const stored = storedJson("the objectives that follow schedules", z.record(z.string(), inForce));

type Deps = { db: Database; store: Pick<ScheduleStore, "list" | "hasSnapshot">; clock: Clock; log: Logger };

/**
 * Gives datacenters the objective that applies now. A schedule can't meet a shorter objective before its first run, so
 * the previous one is stored, and applies until then. A change therefore neither raises an alert nor hides one.
 */
export function createObjectives({ db, store, clock, log }: Deps) {
  async function follow(
    dc: DatacenterHealth,
    schedule: ScheduleRecord,
    minutes: number,
    before: InForce,
  ): Promise<InForce> {
    if (minutes >= before.minutes) return { minutes };
    const now = new Date(clock.nowMs());
    const savedMs = schedule.updatedAt.getTime();
    const { firstRun } = before;
    // A run that is further away than the objective was planned by a wrong clock.
    const isPlanned = firstRun?.savedMs === savedMs && firstRun.atMs <= now.getTime() + minutes * minuteMs;
    const atMs = isPlanned ? firstRun.atMs : (nextStart(schedule, dc.datacenter, now) ?? now).getTime();
    const overMs = atMs + runAllowanceMinutes * minuteMs;
    // A snapshot that meets the new objective until that run is over makes waiting needless.
    const applies =
      now.getTime() >= overMs || (await store.hasSnapshot(dc, new Date(overMs - minutes * minuteMs), now));
    return applies ? { minutes } : { minutes: before.minutes, firstRun: { atMs, savedMs } };
  }

  async function derive(
    dc: DatacenterHealth,
    cluster: ClusterView,
    schedule: ScheduleRecord | null,
    all: AllInForce,
  ): Promise<DatacenterHealth> {
    const [key, now] = [keyOf(dc), new Date(clock.nowMs())];
    const wanted = objectiveOf(cluster, schedule, now);
    if (cluster.objectiveFollows && schedule?.enabled)
      all[key] = await follow(dc, schedule, wanted, all[key] ?? { minutes: cluster.objectiveMinutes });
    else delete all[key];
    return {
      ...dc,
      objectiveMinutes: all[key]?.minutes ?? wanted,
      ...(schedule?.enabled && { scheduleGapMinutes: longestGapMinutes(schedule, now) }),
    };
  }

  return async (
    datacenters: DatacenterHealth[],
    clusters: readonly ClusterView[],
  ): Promise<DatacenterHealth[]> => {
    const schedules = groupBy(await store.list(), ({ clusterId }) => clusterId);
    const before = (await readSetting(db.prisma, settingKey)) ?? "{}";
    const all = stored.readOr(before, {});
    const byId = new Map(clusters.map((cluster) => [cluster.id, cluster]));
    const found: DatacenterHealth[] = [];
    for (const dc of datacenters) {
      const cluster = byId.get(dc.clusterId);
      const schedule = holdsFor(schedules.get(dc.clusterId) ?? [], dc);
      found.push(cluster === undefined ? dc : await derive(dc, cluster, schedule, all));
    }
    const after = JSON.stringify(all);
    // Pages and alerts must work on a full disk, too. The next call tries again.
    if (after !== before)
      await writeSetting(db.prisma, settingKey, after).catch((error: unknown) =>
        log.warn({ err: error }, "objectives could not be saved"),
      );
    return found;
  };
}
