import { z } from "zod";
import { type Database, readSetting, writeSetting } from "#core/engine/db/index.ts";
import type { Clock } from "#core/kernel/clock.ts";
import { minuteMs } from "#core/kernel/durations.ts";
import { groupBy } from "#core/kernel/group-by.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { toScopeKey } from "#core/kernel/scope.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import type { ClusterView, DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { holdsFor } from "#core/platform/clusters/names.ts";
import { runAllowanceMinutes } from "./names.ts";
import { computeLongestGapMinutes, computeRpoMinutes } from "./objective.ts";
import { createObjectiveHistory, type ObjectiveRecord } from "./objective-history.ts";
import { computeNextStart } from "./slots.ts";
import type { ScheduleRecord, ScheduleStore } from "./store.ts";

const settingKey = "schedules.objectives";
const inForce = z.object({
  minutes: z.number(),
  /** The run that a shorter objective waits for, and when its schedule was saved. */
  firstRun: z.object({ atMs: z.number(), savedMs: z.number() }).optional(),
});
type InForce = z.infer<typeof inForce>;
/** By `toScopeKey`, for the datacenters whose objective follows a schedule. */
type AllInForce = Record<string, InForce>;
export const storedObjectives = defineStoredJson(
  "the RPOs that follow schedules",
  z.record(z.string(), inForce),
);

type Deps = { db: Database; store: Pick<ScheduleStore, "list" | "hasSnapshot">; clock: Clock; log: Logger };

/**
 * Gives datacenters the objective that applies now. A schedule can't meet a shorter objective before its first run, so
 * the previous one is stored, and applies until then. A change therefore neither raises an alert nor hides one.
 */
export function createObjectives({ db, store, clock, log }: Deps) {
  const history = createObjectiveHistory(db);
  // Pages and alerts must work on a full disk, too. The next call tries again.
  const warn = (error: unknown): void => log.warn({ err: error }, "RPOs could not be saved");

  /** When an RPO that is new now began. The wait for a first run also ends while Snapkeep is stopped. */
  function computeRpoStartMs(firstRun: InForce["firstRun"], schedule: ScheduleRecord | null): number {
    if (firstRun === undefined || firstRun.savedMs !== schedule?.updatedAt.getTime()) return clock.nowMs();
    return Math.min(clock.nowMs(), firstRun.atMs + runAllowanceMinutes * minuteMs);
  }

  async function resolveCurrentRpo(
    dc: DatacenterHealth,
    schedule: ScheduleRecord,
    minutes: number,
    before: InForce,
  ): Promise<InForce> {
    if (minutes >= before.minutes) return { minutes };
    const now = new Date(clock.nowMs());
    const savedMs = schedule.updatedAt.getTime();
    const { firstRun } = before;
    // A stored first run that is further ahead than the RPO was calculated with a wrong clock, and is calculated again.
    const isPlanned = firstRun?.savedMs === savedMs && firstRun.atMs <= now.getTime() + minutes * minuteMs;
    const atMs = isPlanned
      ? firstRun.atMs
      : (computeNextStart(schedule, dc.datacenter, now) ?? now).getTime();
    const overMs = atMs + runAllowanceMinutes * minuteMs;
    // The shorter RPO applies early if a recent snapshot meets it until the first run is over.
    const applies =
      now.getTime() >= overMs || (await store.hasSnapshot(dc, new Date(overMs - minutes * minuteMs), now));
    return applies ? { minutes } : { minutes: before.minutes, firstRun: { atMs, savedMs } };
  }

  async function withObjective(
    dc: DatacenterHealth,
    cluster: ClusterView,
    schedule: ScheduleRecord | null,
    objectives: AllInForce,
  ): Promise<DatacenterHealth> {
    const key = toScopeKey(dc);
    const now = new Date(clock.nowMs());
    const targetMinutes = computeRpoMinutes(cluster, schedule, now);
    if (cluster.objectiveFollows && schedule?.enabled)
      objectives[key] = await resolveCurrentRpo(
        dc,
        schedule,
        targetMinutes,
        objectives[key] ?? { minutes: cluster.objectiveMinutes },
      );
    else delete objectives[key];
    return {
      ...dc,
      objectiveMinutes: objectives[key]?.minutes ?? targetMinutes,
      ...(schedule?.enabled && { scheduleGapMinutes: computeLongestGapMinutes(schedule, now) }),
    };
  }

  return async (
    datacenters: DatacenterHealth[],
    clusters: readonly ClusterView[],
  ): Promise<DatacenterHealth[]> => {
    // First, so that a call with outdated schedules can't record them after newer ones.
    const recorded = await history.read();
    const current = new Map<string, ObjectiveRecord[]>();
    const schedules = groupBy(await store.list(), ({ clusterId }) => clusterId);
    const before = (await readSetting(db.prisma, settingKey)) ?? "{}";
    const objectives = storedObjectives.readOr(before, {});
    const byId = new Map(clusters.map((cluster) => [cluster.id, cluster]));
    const withObjectives: DatacenterHealth[] = [];
    for (const dc of datacenters) {
      const cluster = byId.get(dc.clusterId);
      const schedule = holdsFor(schedules.get(dc.clusterId) ?? [], dc);
      const wait = cluster?.objectiveFollows ? objectives[toScopeKey(dc)]?.firstRun : undefined;
      const health = cluster === undefined ? dc : await withObjective(dc, cluster, schedule, objectives);
      withObjectives.push(health);
      const record = { sinceMs: computeRpoStartMs(wait, schedule), minutes: health.objectiveMinutes };
      // After an upgrade, the first record judges all earlier time, where the longer RPO of a wait would hide misses.
      const beforeWait =
        cluster && wait && recorded[toScopeKey(dc)] === undefined
          ? [{ ...record, minutes: computeRpoMinutes(cluster, schedule, new Date(clock.nowMs())) }]
          : [];
      current.set(toScopeKey(dc), [...beforeWait, record]);
    }
    const after = JSON.stringify(objectives);
    if (after !== before) await writeSetting(db.prisma, settingKey, after).catch(warn);
    await history.extend(recorded, current).catch(warn);
    return withObjectives;
  };
}
