import { z } from "zod";
import { type Database, readSetting, writeSetting } from "#core/engine/db/index.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import type { ClusterView, DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { findApplicableSetting } from "#core/platform/clusters/names.ts";
import { runAllowanceMinutes } from "./names.ts";
import { computeLongestGapMinutes, computeRpoMinutes } from "./rpo.ts";
import { createRpoHistory, type RpoRecord } from "./rpo-history.ts";
import { computeNextStart } from "./slots.ts";
import type { ScheduleStore, SnapshotScheduleRecord } from "./store.ts";

const settingKey = "schedules.objectives";
const currentRpo = z.object({
  minutes: z.number(),
  /** The run that a shorter RPO waits for, and when its schedule was saved. */
  firstRun: z.object({ atMs: z.number(), savedMs: z.number() }).optional(),
});
type CurrentRpo = z.infer<typeof currentRpo>;
/** By `toScopeKey`, for the datacenters whose RPO follows a schedule. */
type CurrentRpos = Record<string, CurrentRpo>;
export const storedCurrentRpos = defineStoredJson(
  "the RPOs that follow schedules",
  z.record(z.string(), currentRpo),
);

type Deps = {
  db: Database;
  store: Pick<ScheduleStore, "list" | "hasVerifiedSnapshotBetween">;
  clock: Clock;
  log: Logger;
};

/**
 * Gives datacenters the RPO that applies now. A schedule can't meet a shorter RPO before its first run, so the previous
 * one is stored, and applies until then. A change therefore neither raises an alert nor hides one.
 */
export function createCurrentRpoResolver({ db, store, clock, log }: Deps) {
  const history = createRpoHistory(db);
  // Pages and alerts must work on a full disk, too. The next call tries again.
  const warn = (error: unknown): void => log.warn({ err: error }, "RPOs could not be saved");

  /** When an RPO that is new now began. The wait for a first run also ends while Snapkeep is stopped. */
  function computeRpoStartMs(
    firstRun: CurrentRpo["firstRun"],
    schedule: SnapshotScheduleRecord | null,
  ): number {
    if (firstRun === undefined || firstRun.savedMs !== schedule?.updatedAt.getTime()) return clock.nowMs();
    return Math.min(clock.nowMs(), firstRun.atMs + runAllowanceMinutes * minuteMs);
  }

  async function resolveCurrentRpo(
    dc: DatacenterHealth,
    schedule: SnapshotScheduleRecord,
    minutes: number,
    before: CurrentRpo,
  ): Promise<CurrentRpo> {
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
      now.getTime() >= overMs ||
      (await store.hasVerifiedSnapshotBetween(dc, new Date(overMs - minutes * minuteMs), now));
    return applies ? { minutes } : { minutes: before.minutes, firstRun: { atMs, savedMs } };
  }

  async function withCurrentRpo(
    dc: DatacenterHealth,
    cluster: ClusterView,
    schedule: SnapshotScheduleRecord | null,
    rpos: CurrentRpos,
  ): Promise<DatacenterHealth> {
    const key = toScopeKey(dc);
    const now = new Date(clock.nowMs());
    const targetMinutes = computeRpoMinutes(cluster, schedule, now);
    if (cluster.objectiveFollows && schedule?.enabled)
      rpos[key] = await resolveCurrentRpo(
        dc,
        schedule,
        targetMinutes,
        rpos[key] ?? { minutes: cluster.objectiveMinutes },
      );
    else delete rpos[key];
    return {
      ...dc,
      objectiveMinutes: rpos[key]?.minutes ?? targetMinutes,
      ...(schedule?.enabled && { scheduleGapMinutes: computeLongestGapMinutes(schedule, now) }),
    };
  }

  return async (
    datacenters: DatacenterHealth[],
    clusters: readonly ClusterView[],
  ): Promise<DatacenterHealth[]> => {
    // First, so that a call with outdated schedules can't record them after newer ones.
    const recorded = await history.read();
    const current = new Map<string, RpoRecord[]>();
    const schedules = Map.groupBy(await store.list(), ({ clusterId }) => clusterId);
    const before = (await readSetting(db.prisma, settingKey)) ?? "{}";
    const rpos = storedCurrentRpos.readOr(before, {});
    const byId = new Map(clusters.map((cluster) => [cluster.id, cluster]));
    const withRpos: DatacenterHealth[] = [];
    for (const dc of datacenters) {
      const cluster = byId.get(dc.clusterId);
      const schedule = findApplicableSetting(schedules.get(dc.clusterId) ?? [], dc);
      const awaitedRun = cluster?.objectiveFollows ? rpos[toScopeKey(dc)]?.firstRun : undefined;
      const health = cluster === undefined ? dc : await withCurrentRpo(dc, cluster, schedule, rpos);
      withRpos.push(health);
      const record = { sinceMs: computeRpoStartMs(awaitedRun, schedule), minutes: health.objectiveMinutes };
      // After an upgrade, the first record judges all earlier time, where the longer RPO of a wait would hide misses.
      const beforeWait =
        cluster && awaitedRun && recorded[toScopeKey(dc)] === undefined
          ? [{ ...record, minutes: computeRpoMinutes(cluster, schedule, new Date(clock.nowMs())) }]
          : [];
      current.set(toScopeKey(dc), [...beforeWait, record]);
    }
    const after = JSON.stringify(rpos);
    if (after !== before) await writeSetting(db.prisma, settingKey, after).catch(warn);
    await history.appendChangedRpos(recorded, current).catch(warn);
    return withRpos;
  };
}
