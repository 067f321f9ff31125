import type { z } from "zod";
import { type Tx, toJson } from "#core/engine/db/index.ts";
import { memoizeByKey } from "#core/kernel/collections/once-per-key.ts";
import { createNotFoundError, isAppError } from "#core/kernel/errors.ts";
import { newScheduleId } from "#core/kernel/ids.ts";
import { isAlreadySaved } from "#core/kernel/operations/already-saved.ts";
import { completeEdit } from "#core/kernel/operations/edit-input.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { parseTimeCursor, toTimePage } from "#core/kernel/operations/time-pages.ts";
import type { ManagedSettings } from "#core/kernel/settings/managed-settings.ts";
import { compareNames } from "#core/kernel/text/compare-names.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import {
  assertCronSchedule,
  assertUnambiguousZone,
  type CronSchedule,
  describeCron,
  listNextRunTimes,
  listRunTimesUntil,
} from "#core/kernel/time/cron.ts";
import { isPartlyInReach, type Reach } from "#core/platform/access/contract.ts";
import type { ClusterService, HealthMonitor } from "#core/platform/clusters/index.ts";
import { findApplicableSetting } from "#core/platform/clusters/names.ts";
import {
  badRunStates,
  type editScheduleInput,
  type RecentRuns,
  type runListInput,
  type Schedule,
  type ScheduledDatacenter,
  type ScheduleList,
  type SchedulePreview,
  type ScheduleRun,
  type ScheduleRunPage,
  saveScheduleInput,
  scheduleRun,
} from "./contract.ts";
import { computeLongestGapMinutes } from "./rpo.ts";
import { computeNextStart, computeStaggerMs } from "./slots.ts";
import type { ScheduleRunRecord, ScheduleStore, SnapshotScheduleRecord } from "./store.ts";

type ScheduleServiceDeps = {
  store: ScheduleStore;
  clusters: ClusterService;
  health: Pick<HealthMonitor, "listDatacenterNames">;
  managed: ManagedSettings;
  clock: SeenClock;
};

export type ScheduleService = ReturnType<typeof createScheduleService>;
/** A datacenter with its effective schedule. */
export type DatacenterWithSchedule = {
  clusterId: string;
  clusterName: string;
  datacenter: string;
  schedule: SnapshotScheduleRecord | null;
};

const previewTimes = 5;
const marksMax = 30;
const recentMs = 30 * 24 * 3_600_000;
/** For a schedule that always fails, the latest runs are enough. */
const badRunsMax = 1_000;

/** Datacenters with the same timing have the same runs, which are slow to calculate. */
const toTimingKey = (schedule: SnapshotScheduleRecord, datacenter: string): string =>
  `${schedule.cron} ${schedule.timeZone} ${computeStaggerMs(schedule, datacenter)}`;

/** Manages schedules. `clock.ts` runs them. */
export function createScheduleService({ store, clusters, health, managed, clock }: ScheduleServiceDeps) {
  const getNow = (): Date => new Date(clock.nowMs());

  /** Every known or scheduled datacenter, with its effective schedule. */
  const listDatacenters = async (): Promise<DatacenterWithSchedule[]> =>
    assignSchedules(await store.list(), await clusters.readNames());

  function assignSchedules(
    schedules: readonly SnapshotScheduleRecord[],
    clusterNames: ReadonlyMap<string, string>,
  ): DatacenterWithSchedule[] {
    return [...clusterNames].flatMap(([clusterId, clusterName]) => {
      const scheduledDatacenters = schedules
        .filter((candidate) => candidate.clusterId === clusterId)
        .map(({ datacenter }) => datacenter)
        .filter((datacenter) => datacenter !== null);
      return [...new Set([...health.listDatacenterNames(clusterId), ...scheduledDatacenters])]
        .sort(compareNames)
        .map((datacenter) => {
          const schedule = findApplicableSetting(schedules, { clusterId, datacenter });
          return { clusterId, clusterName, datacenter, schedule };
        });
    });
  }

  async function loadLastAndNextRuns(
    planned: readonly DatacenterWithSchedule[],
  ): Promise<ScheduledDatacenter[]> {
    const from = getNow();
    const lastRuns = await store.findLastRuns(planned, from);
    const getNextStart = memoizeByKey(toTimingKey, (schedule, datacenter) =>
      computeNextStart(schedule, datacenter, from),
    );
    return planned.map(({ schedule, ...dc }) => {
      const lastRun = lastRuns.get(toScopeKey(dc));
      const nextAt = schedule?.enabled ? getNextStart(schedule, dc.datacenter) : null;
      return {
        ...dc,
        scheduleId: schedule?.id ?? null,
        nextAt: nextAt?.toISOString() ?? null,
        lastRun: lastRun === undefined ? null : toRun(lastRun),
      };
    });
  }

  async function loadRunHistories(planned: readonly DatacenterWithSchedule[]): Promise<RecentRuns["places"]> {
    const scheduled = planned.filter(({ schedule }) => schedule !== null);
    const runsLookup = await store.listLatestRuns(scheduled, getNow(), marksMax);
    const sizes = await store.readSizesAndDurations(
      [...runsLookup.values()].map(([run]) => run?.snapshotId).filter((id) => id != null),
    );
    return scheduled.map(({ clusterId, datacenter }) => {
      const newestFirst = runsLookup.get(toScopeKey({ clusterId, datacenter })) ?? [];
      const latest = sizes.find(({ id }) => id === newestFirst[0]?.snapshotId);
      const runs = newestFirst
        .toReversed()
        .map(({ dueAt, state, times }) => ({ dueAt: new Date(dueAt).toISOString(), state, times }));
      const archiveBytes = latest?.archiveBytes == null ? null : Number(latest.archiveBytes);
      return { clusterId, datacenter, runs, archiveBytes, durationMs: latest?.durationMs ?? null };
    });
  }

  return {
    listDatacenters,

    /** When the snapshots of each datacenter will begin, up to a time. */
    async loadRunTimesUntil(until: Date): Promise<(dc: Datacenter) => readonly number[]> {
      const schedules = await store.list();
      const from = getNow();
      const runsLookup = memoizeByKey(toTimingKey, (schedule, datacenter) => {
        const spread = computeStaggerMs(schedule, datacenter);
        const subtractStagger = (time: Date): Date => new Date(time.getTime() - spread);
        return listRunTimesUntil(schedule, subtractStagger(from), subtractStagger(until)).map(
          (time) => time.getTime() + spread,
        );
      });
      return (dc) => {
        const schedule = findApplicableSetting(schedules, dc);
        return schedule?.enabled ? runsLookup(schedule, dc.datacenter) : [];
      };
    },

    async readRecentRuns(reach: Reach): Promise<RecentRuns> {
      const since = new Date(clock.nowMs() - recentMs);
      const visibleDatacenters = (await listDatacenters()).filter((dc) => isPartlyInReach(reach, dc));
      const [count, badCount, bad, marks] = await Promise.all([
        store.countRunsSince(since, null, reach),
        store.countRunsSince(since, badRunStates, reach),
        store.listRunsSince(since, badRunStates, badRunsMax, reach),
        loadRunHistories(visibleDatacenters),
      ]);
      return { places: marks, count, badCount, bad: groupSimilarRuns(bad.map(toRun)) };
    },

    async list(reach: Reach): Promise<ScheduleList> {
      const records = await store.list();
      const names = await clusters.readNames();
      const visibleDatacenters = assignSchedules(records, names).filter((dc) => isPartlyInReach(reach, dc));
      const describeCronCached = memoizeByKey((cron: string) => cron, describeCron);
      const usedScheduleIds = new Set(visibleDatacenters.map(({ schedule }) => schedule?.id));
      const schedules = records
        .map((record) => {
          const clusterName = names.get(record.clusterId);
          // A cluster's schedule is visible to all users with access to one of its datacenters.
          const isShown = usedScheduleIds.has(record.id) || isPartlyInReach(reach, record);
          return clusterName === undefined || !isShown
            ? null
            : {
                ...toSchedule(record, clusterName),
                words: describeCronCached(record.cron),
                fixed: managed.getManagedReason(record.id),
              };
        })
        .filter((schedule) => schedule !== null);
      return { schedules, places: await loadLastAndNextRuns(visibleDatacenters) };
    },

    async requireSchedule(id: string): Promise<SnapshotScheduleRecord> {
      const schedule = await store.find(id);
      if (schedule === null) throw createNotFoundError("schedule");
      return schedule;
    },

    async save(edit: z.output<typeof editScheduleInput>, byName: string, tx: Tx) {
      const before = await store.findByScope(edit.clusterId, edit.datacenter, tx);
      const input = completeEdit(saveScheduleInput, before, edit);
      assertCronSchedule(input, getNow());
      await clusters.get(input.clusterId);
      assertUnambiguousZone(input.timeZone, before?.timeZone);
      if (before !== null) managed.assertNotManaged(before.id);
      const after: SnapshotScheduleRecord = {
        ...input,
        id: before?.id ?? newScheduleId(),
        byName,
        createdAt: before?.createdAt ?? getNow(),
        // A changed schedule isn't responsible for earlier times. Saving the same values isn't a change.
        updatedAt: before !== null && isAlreadySaved(before, input) ? before.updatedAt : getNow(),
      };
      await store.put(after, tx);
      return { before, after };
    },

    async remove(id: string, tx: Tx) {
      managed.assertNotManaged(id);
      return store.remove(id, tx);
    },

    async listRuns(input: z.output<typeof runListInput>, reach: Reach): Promise<ScheduleRunPage> {
      const { clusterId, datacenter, cursor, limit } = input;
      const runRecords = await store.listRuns(
        { clusterId, datacenter },
        parseTimeCursor(cursor),
        limit,
        reach,
      );
      const { rows, nextCursor } = toTimePage(runRecords, limit, ({ dueAt }) => dueAt);
      return { rows: rows.map(toRun), nextCursor };
    },

    /** Previews an unsaved schedule as words and times. */
    preview(schedule: CronSchedule): SchedulePreview {
      try {
        assertCronSchedule(schedule, getNow());
        const next = listNextRunTimes(schedule, getNow(), previewTimes).map((time) => time.toISOString());
        return {
          words: describeCron(schedule.cron),
          next,
          gapMinutes: computeLongestGapMinutes(schedule, getNow()),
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
  { createdAt: _, ...record }: SnapshotScheduleRecord,
  clusterName: string,
): Omit<Schedule, "fixed" | "words"> {
  return {
    ...record,
    clusterName,
    updatedAt: record.updatedAt.toISOString(),
  };
}

const toRun = (run: ScheduleRunRecord): ScheduleRun => toJson(scheduleRun, run);

type BadRunGroup = RecentRuns["bad"][number];

/** Groups runs by datacenter, state and reason, with the latest run and the number of each group. */
function groupSimilarRuns(runs: readonly ScheduleRun[]): BadRunGroup[] {
  const groups = new Map<string, BadRunGroup>();
  for (const run of runs) {
    const key = JSON.stringify([run.clusterId, run.datacenter, run.state, run.text]);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, { ...run, runs: run.times });
    else group.runs += run.times;
  }
  return [...groups.values()];
}
