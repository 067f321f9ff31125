import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { RequestContext } from "#core/kernel/operations/operation.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import { findDueAfterMs, findLatestDueTime, sameRunWindowMs } from "#core/kernel/time/cron.ts";
import { noteFailure } from "#core/kernel/workers/round-state.ts";
import { createSystemRequest } from "#core/platform/audit/index.ts";
import type { DrillService } from "./service.ts";
import type { DrillScheduleRecord, DrillStore } from "./store.ts";

/** Scheduled times are at least a minute apart, so this is often enough. */
const everyMsDefault = 20_000;

type DrillScheduleDeps = {
  store: DrillStore;
  drills: DrillService;
  snapshots: SnapshotService;
  clock: SeenClock;
  log: Logger;
  /** Runs the operation `drills.start` as Snapkeep itself, with its permission check and audit entries. */
  execute: (input: { snapshotId: string }, request: RequestContext) => Promise<unknown>;
  /** Whether a restore is running or was interrupted. It has priority over drills. */
  isRestoring: () => Promise<boolean>;
  /** Only for tests. */
  everyMs?: number;
};

/** Starts scheduled drills. Only the latest time since the last drill is due, so a pause doesn't cause many drills. */
export function createDrillSchedule(deps: DrillScheduleDeps) {
  const { store, drills, snapshots, clock, log, everyMs = everyMsDefault } = deps;

  async function startDueDrills(): Promise<void> {
    for (const schedule of await store.listSchedules(null)) {
      rounds.signal.throwIfAborted();
      if (!schedule.enabled) continue;
      try {
        await runIfDue(schedule);
      } catch (error) {
        noteFailure();
        log.warn({ err: error, scheduleId: schedule.id }, "a scheduled drill could not be started");
      }
    }
  }

  async function runIfDue(schedule: DrillScheduleRecord): Promise<void> {
    const now = new Date(clock.nowMs());
    const due = findLatestDueTime(schedule, now);
    if (due === null) return;
    const { lastSlotAt, lastSeenAt } = schedule;
    if (lastSlotAt !== null && lastSlotAt > now) {
      // The clock was set back, so the same times come again. They count as new ones, unless the last drill was just
      // now.
      if (clock.seenMs() - (lastSeenAt?.getTime() ?? 0) > sameRunWindowMs)
        await store.rewindSchedule(schedule.id, due);
      return;
    }
    if (due.getTime() <= findDueAfterMs(schedule, lastSlotAt, now)) return;
    // The time stays due until the other drill or the restore has ended, or until a newer one replaces it.
    if ((await drills.isBusy()) || (await deps.isRestoring())) return;
    const snapshotId = await snapshots.findLatestGoodId(schedule.clusterId, schedule.datacenter);
    if (snapshotId === null) {
      log.warn({ scheduleId: schedule.id }, `no verified snapshot of ${schedule.datacenter} to drill`);
      await store.setLastSlot(schedule.id, due, clock);
      return;
    }
    const cause = { kind: "slot", scheduleId: schedule.id, due } as const;
    try {
      await deps.execute({ snapshotId }, { ...createSystemRequest(), cause });
    } catch (error) {
      // If another drill started first, the time stays due. Otherwise it counts as done, so that the log has
      // the error once and not three times a minute.
      if (!(await drills.isBusy())) await store.setLastSlot(schedule.id, due, clock);
      throw error;
    }
  }

  const rounds = createRounds(startDueDrills, {
    name: "drills",
    everyMs,
    log,
    failure: "the schedule of drills failed",
  });
  return { start: rounds.start, stop: rounds.stop };
}
