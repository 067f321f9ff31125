import type { z } from "zod";
import { type Tx, toJson } from "#core/engine/db/index.ts";
import { changesNothing } from "#core/kernel/changes-nothing.ts";
import type { SeenClock } from "#core/kernel/clock.ts";
import { compareNames } from "#core/kernel/compare-names.ts";
import {
  assertTimetable,
  assertUnambiguousZone,
  cronWords,
  nextTimes,
  type Timetable,
  timesUntil,
} from "#core/kernel/cron.ts";
import { isAppError, noSuch } from "#core/kernel/errors.ts";
import { newScheduleId } from "#core/kernel/ids.ts";
import type { Managed } from "#core/kernel/managed-settings.ts";
import { type Datacenter, keyOf } from "#core/kernel/permission.ts";
import { readTimeCursor, toTimePage } from "#core/kernel/time-pages.ts";
import { type Reach, touches } from "#core/platform/access/contract.ts";
import type { ClusterService, HealthMonitor } from "#core/platform/clusters/index.ts";
import { holdsFor } from "#core/platform/clusters/names.ts";
import {
  type Preview,
  type RecentRuns,
  type runListInput,
  type Schedule,
  type ScheduledDatacenter,
  type ScheduleList,
  type ScheduleRun,
  type ScheduleRunPage,
  type saveScheduleInput,
  scheduleRun,
} from "./contract.ts";
import { badStates } from "./names.ts";
import { longestGapMinutes } from "./objective.ts";
import { inKinds } from "./recent.ts";
import { nextStart, spreadMs } from "./slots.ts";
import type { RunRecord, ScheduleRecord, ScheduleStore } from "./store.ts";

export type ScheduleServiceDeps = {
  store: ScheduleStore;
  clusters: ClusterService;
  health: Pick<HealthMonitor, "seen">;
  managed: Managed;
  clock: SeenClock;
};

export type ScheduleService = ReturnType<typeof createScheduleService>;
/** A datacenter with its effective schedule. */
export type Planned = {
  clusterId: string;
  clusterName: string;
  datacenter: string;
  schedule: ScheduleRecord | null;
};

const previewTimes = 5;
const marksMost = 30;
const recentMs = 30 * 24 * 3_600_000;
/** For a schedule that always fails, the latest runs are enough. */
const badMost = 1_000;

/** Manages schedules. `clock.ts` runs them. */
export function createScheduleService({ store, clusters, health, managed, clock }: ScheduleServiceDeps) {
  const now = (): Date => new Date(clock.nowMs());

  /** Every known or scheduled datacenter, with its effective schedule. */
  async function datacenters(): Promise<Planned[]> {
    const [schedules, all] = await Promise.all([store.list(), clusters.list()]);
    return all.flatMap(({ id: clusterId, name: clusterName }) => {
      const named = schedules.flatMap((one) =>
        one.clusterId === clusterId && one.datacenter !== null ? [one.datacenter] : [],
      );
      return [...new Set([...health.seen(clusterId), ...named])].sort(compareNames).map((datacenter) => {
        const schedule = holdsFor(schedules, { clusterId, datacenter });
        return { clusterId, clusterName, datacenter, schedule };
      });
    });
  }

  function toDatacenter({ schedule, ...dc }: Planned, last: RunRecord | null): ScheduledDatacenter {
    if (schedule === null) return { ...dc, scheduleId: null, nextAt: null, lastRun: null };
    return {
      ...dc,
      scheduleId: schedule.id,
      nextAt: schedule.enabled ? (nextStart(schedule, dc.datacenter, now())?.toISOString() ?? null) : null,
      lastRun: last === null ? null : toRun(last),
    };
  }

  async function marksOf(planned: readonly Planned[]): Promise<RecentRuns["places"]> {
    const scheduled = planned.filter(({ schedule }) => schedule !== null);
    const runsOf = await store.latestRuns(scheduled, now(), marksMost);
    const sizes = await store.sizesOf([...runsOf.values()].flatMap(([run]) => run?.snapshotId ?? []));
    return scheduled.map(({ clusterId, datacenter }) => {
      const newestFirst = runsOf.get(keyOf({ clusterId, datacenter })) ?? [];
      const latest = sizes.find(({ id }) => id === newestFirst[0]?.snapshotId);
      const runs = newestFirst
        .toReversed()
        .map(({ dueAt, state, times }) => ({ dueAt: new Date(dueAt).toISOString(), state, times }));
      const archiveBytes = latest?.archiveBytes == null ? null : Number(latest.archiveBytes);
      return { clusterId, datacenter, runs, archiveBytes, durationMs: latest?.durationMs ?? null };
    });
  }

  return {
    datacenters,

    /** When the snapshots of each datacenter will begin, up to a time. Most of them share their times. */
    async runsUntil(until: Date): Promise<(dc: Datacenter) => readonly number[]> {
      const [all, from] = [await store.list(), now()];
      const known = new Map<string, number[]>();
      return (dc) => {
        const schedule = holdsFor(all, dc);
        if (!schedule?.enabled) return [];
        const spread = spreadMs(schedule, dc.datacenter);
        const unshifted = (time: Date): Date => new Date(time.getTime() - spread);
        const key = `${schedule.cron} ${schedule.timeZone} ${spread}`;
        const runs =
          known.get(key) ??
          timesUntil(schedule, unshifted(from), unshifted(until)).map((time) => time.getTime() + spread);
        known.set(key, runs);
        return runs;
      };
    },

    async recent(reach: Reach): Promise<RecentRuns> {
      const since = new Date(clock.nowMs() - recentMs);
      const seen = (await datacenters()).filter((dc) => touches(reach, dc));
      const [count, badCount, bad, marks] = await Promise.all([
        store.countSince(since, null, reach),
        store.countSince(since, badStates, reach),
        store.runsSince(since, badStates, badMost, reach),
        marksOf(seen),
      ]);
      return { places: marks, count, badCount, bad: inKinds(bad.map(toRun)) };
    },

    async list(reach: Reach): Promise<ScheduleList> {
      const seen = (await datacenters()).filter((dc) => touches(reach, dc));
      const names = new Map((await clusters.list()).map(({ id, name }) => [id, name]));
      const used = new Set(seen.map(({ schedule }) => schedule?.id));
      const schedules = (await store.list()).flatMap((record) => {
        const clusterName = names.get(record.clusterId);
        // A cluster's schedule is visible to all users with access to one of its datacenters.
        const isShown = used.has(record.id) || touches(reach, record);
        return clusterName === undefined || !isShown
          ? []
          : [{ ...toSchedule(record, clusterName), fixed: managed.why(record.id) }];
      });
      const lastRuns = await store.lastRuns(seen, now());
      return { schedules, places: seen.map((dc) => toDatacenter(dc, lastRuns.get(keyOf(dc)) ?? null)) };
    },

    async find(id: string): Promise<ScheduleRecord> {
      const found = await store.find(id);
      if (found === null) throw noSuch("schedule");
      return found;
    },

    async save(input: z.output<typeof saveScheduleInput>, byName: string, tx: Tx) {
      assertTimetable(input, now());
      await clusters.get(input.clusterId);
      const before = await store.findAt(input.clusterId, input.datacenter, tx);
      assertUnambiguousZone(input.timeZone, before?.timeZone);
      if (before !== null) managed.assertFree(before.id);
      const after: ScheduleRecord = {
        ...input,
        id: before?.id ?? newScheduleId(),
        byName,
        createdAt: before?.createdAt ?? now(),
        // A changed schedule isn't responsible for earlier times. Saving the same values isn't a change.
        updatedAt: before !== null && changesNothing(before, input) ? before.updatedAt : now(),
      };
      await store.put(after, tx);
      return { before, after };
    },

    async remove(id: string, tx: Tx) {
      managed.assertFree(id);
      return store.remove(id, tx);
    },

    async runs(input: z.output<typeof runListInput>, reach: Reach): Promise<ScheduleRunPage> {
      const { clusterId, datacenter, cursor, limit } = input;
      const filter = {
        ...(clusterId === undefined ? {} : { clusterId }),
        ...(datacenter === undefined ? {} : { datacenter }),
      };
      const found = await store.runs(filter, readTimeCursor(cursor), limit, reach);
      const { rows, nextCursor } = toTimePage(found, limit, ({ dueAt }) => dueAt);
      return { rows: rows.map(toRun), nextCursor };
    },

    /** Previews an unsaved schedule as words and times. */
    preview(table: Timetable): Preview {
      try {
        assertTimetable(table, now());
        const next = nextTimes(table, now(), previewTimes).map((time) => time.toISOString());
        return {
          words: cronWords(table.cron),
          next,
          gapMinutes: longestGapMinutes(table, now()),
          problem: null,
        };
      } catch (error) {
        if (!isAppError(error)) throw error;
        return { words: "", next: [], problem: { field: error.field ?? "cron", text: error.userMessage } };
      }
    },
  };
}

function toSchedule(
  { createdAt: _, ...record }: ScheduleRecord,
  clusterName: string,
): Omit<Schedule, "fixed"> {
  return {
    ...record,
    clusterName,
    words: cronWords(record.cron),
    updatedAt: record.updatedAt.toISOString(),
  };
}

const toRun = (run: RunRecord): ScheduleRun => toJson(scheduleRun, run);
