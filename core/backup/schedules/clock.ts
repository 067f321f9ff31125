import { newRequestId } from "#core/kernel/ids.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import { getExpiryCutoff } from "#core/kernel/time/clock.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { noteFailure } from "#core/kernel/workers/round-state.ts";
import { endInterruptedRun, performScheduledRun, type ScheduleRunDeps } from "./run.ts";
import type { DatacenterWithSchedule, ScheduleService } from "./service.ts";
import {
  computeNextStart,
  createRunIdAllocator,
  findDueSlot,
  findExpectedSlot,
  type MissedSlots,
  missedMax,
  type ScheduleSlot,
} from "./slots.ts";
import type { NewScheduleRun, ScheduleRunRecord, ScheduleStore, SnapshotScheduleRecord } from "./store.ts";

const checkEveryMs = 250;
/** A new datacenter is added to the plan within this time. A changed schedule is added at once. */
const planMaxMs = 60_000;
/** More than a wall clock drifts between two checks. */
const jumpMs = 5_000;
/** Results are kept for reports about a year. */
const runsKeptMs = 400 * 24 * 3_600_000;

type ScheduleClockDeps = Omit<ScheduleRunDeps, "stopping"> & {
  store: ScheduleStore;
  schedules: Pick<ScheduleService, "listDatacenters">;
  /** Datacenters with a running restore, by `toScopeKey`. A snapshot would contain a mixture of two states. */
  listRestoringDatacenters: () => Promise<ReadonlySet<string>>;
  /** Only for tests. */
  everyMs?: number;
};

/** A datacenter with its schedule and the time of its next check. */
type PlanEntry = DatacenterWithSchedule & {
  schedule: SnapshotScheduleRecord;
  atMs: number;
  /** The next run, if known. */
  startsAt: Date | null;
  /** The latest time that was handled. undefined: not read yet. */
  lastDueAt: Date | undefined;
};
type DueRun = { dueEntry: PlanEntry; slot: ScheduleSlot; missed: MissedSlots | null; next: Date | null };

function setNextStart(entry: PlanEntry, next: Date | null): void {
  entry.startsAt = next;
  entry.atMs = next?.getTime() ?? Number.POSITIVE_INFINITY;
}

/**
 * Takes scheduled snapshots. Each run has a row with a unique ID, so that none runs twice, whatever the clock does.
 * After a pause, only the latest run is done, and the others are recorded as missed.
 */
export function createScheduleRunner(deps: ScheduleClockDeps) {
  const { store, schedules, clock, log, everyMs = checkEveryMs } = deps;
  const stopping = new AbortController();
  const runDeps = {
    store,
    snapshots: deps.snapshots,
    take: deps.take,
    clock,
    log,
    stopping: stopping.signal,
  };
  const runsInProgress = new Set<Promise<void>>();
  let plan = new Map<string, PlanEntry>();
  let plannedAtMs = Number.NEGATIVE_INFINITY;
  /** When a run that failed is to be tried again, at the earliest. */
  let tryAgainAtMs = Number.NEGATIVE_INFINITY;
  let sweptAtMs = Number.NEGATIVE_INFINITY;
  let last: { wallMs: number; monotonicMs: number } | null = null;

  /** New entries are checked immediately, because a run may already be due. */
  async function makePlan(previousPlan: ReadonlyMap<string, PlanEntry>, nowMs: number) {
    const next = new Map<string, PlanEntry>();
    for (const { schedule, ...dc } of await schedules.listDatacenters()) {
      if (!schedule?.enabled) continue;
      const key = toScopeKey(dc);
      const before = previousPlan.get(key);
      const isSame = before?.schedule.updatedAt.getTime() === schedule.updatedAt.getTime();
      const isKnown = isSame && before !== undefined;
      next.set(key, {
        ...dc,
        schedule,
        atMs: isKnown ? before.atMs : nowMs,
        startsAt: isKnown ? before.startsAt : null,
        lastDueAt: isKnown ? before.lastDueAt : undefined,
      });
    }
    return next;
  }

  function detectClockJump(wallMs: number, monotonicMs: number): boolean {
    const passedMs = last === null ? 0 : wallMs - last.wallMs - (monotonicMs - last.monotonicMs);
    last = { wallMs, monotonicMs };
    return Math.abs(passedMs) > jumpMs;
  }

  async function replanAndStartDueRuns(): Promise<void> {
    const now = new Date(clock.nowMs());
    const monotonicMs = clock.monotonicMs();
    const hasClockJumped = detectClockJump(now.getTime(), monotonicMs);
    if (hasClockJumped || monotonicMs - plannedAtMs > planMaxMs) {
      // Set before planning, so that changes in the meantime cause another plan.
      plannedAtMs = monotonicMs;
      plan = await makePlan(hasClockJumped ? new Map() : plan, now.getTime()).catch((error: unknown) => {
        plannedAtMs = Number.NEGATIVE_INFINITY;
        throw error;
      });
    }
    if (monotonicMs - sweptAtMs > dayMs) {
      sweptAtMs = monotonicMs;
      await store.removeRunsBefore(getExpiryCutoff(clock, runsKeptMs));
    }
    const due = [...plan.values()].filter(({ atMs }) => atMs <= now.getTime());
    if (due.length > 0 && !stopping.signal.aborted) await startDueRuns(due, now);
    if (now.getTime() >= tryAgainAtMs || hasClockJumped)
      await retryDueRuns(now).catch((error: unknown) => {
        tryAgainAtMs = Number.NEGATIVE_INFINITY;
        throw error;
      });
  }

  /** Finds the run of a datacenter that is due, if any. An error doesn't affect other datacenters. */
  async function findDueRun(entry: PlanEntry, now: Date): Promise<DueRun | null> {
    const { schedule, datacenter } = entry;
    try {
      const expected =
        entry.startsAt === null
          ? null
          : findExpectedSlot(schedule, datacenter, { startsAt: entry.startsAt, now });
      if (expected !== null)
        return { dueEntry: entry, slot: expected.slot, missed: null, next: expected.next };
      entry.lastDueAt ??= (await store.findLastRun(schedule.id, datacenter, now))?.dueAt ?? beforeAnyRun;
      const due = findDueSlot(schedule, datacenter, { now, lastDueAt: entry.lastDueAt });
      const next = computeNextStart(schedule, datacenter, now);
      if (due === null) setNextStart(entry, next);
      return due === null ? null : { dueEntry: entry, ...due, next };
    } catch (error) {
      noteFailure();
      log.warn({ err: error, datacenter }, "schedule could not be checked");
      return null;
    }
  }

  /** Writes all runs that are due in one transaction, because separate ones would delay the last of many. */
  async function startDueRuns(datacenters: readonly PlanEntry[], now: Date): Promise<void> {
    const restoring = await deps.listRestoringDatacenters();
    // During a restore, the run stays due until a newer one replaces it.
    const notRestoring = datacenters.filter((entry) => !restoring.has(toScopeKey(entry)));
    const due: DueRun[] = [];
    for (const entry of notRestoring)
      due.push(...[await findDueRun(entry, now)].filter((dueRun) => dueRun !== null));
    if (due.length === 0) return;
    const createdRuns = await store.transaction(async (tx) => {
      const slots = due.flatMap(({ slot, missed }) => (missed === null ? [slot] : [slot, missed]));
      const allocateRunId = createRunIdAllocator(await store.listRunsForSlots(slots, tx), clock.seenMs());
      const openRuns = await store.listOpenRuns(tx);
      const rows: NewScheduleRun[] = [];
      for (const { dueEntry, slot, missed } of due) {
        const { clusterId, clusterName, datacenter, schedule } = dueEntry;
        const seenAt = new Date(clock.seenMs());
        const runFields = { scheduleId: schedule.id, clusterId, clusterName, datacenter, seenAt };
        const id = allocateRunId(slot);
        if (id === null) continue;
        const missedId = missed === null ? null : allocateRunId(missed);
        if (missed !== null && missedId !== null)
          rows.push({
            ...runFields,
            ...missed,
            id: missedId,
            state: "missed",
            text: describeMissedRuns(missed),
            finishedAt: now,
          });
        const before = openRuns.filter((run) => run.clusterId === clusterId && run.datacenter === datacenter);
        const running = before.find(({ state }) => state === "running");
        // A new run replaces the retries of an old one.
        for (const { id } of before.filter(({ state }) => state === "retrying"))
          await store.updateRun(id, { state: "failed", nextTryAt: null, finishedAt: now }, tx);
        rows.push(
          running === undefined
            ? { ...runFields, ...slot, id, state: "running", requestId: newRequestId() }
            : {
                ...runFields,
                ...slot,
                id,
                state: "skipped",
                text: describeSkipReason(running),
                finishedAt: now,
              },
        );
      }
      return store.createRuns(rows, tx);
    });
    for (const { dueEntry, slot, next } of due) {
      dueEntry.lastDueAt = slot.dueAt;
      setNextStart(dueEntry, next);
    }
    for (const run of createdRuns) {
      const schedule = due.find(({ dueEntry }) => dueEntry.schedule.id === run.scheduleId)?.dueEntry.schedule;
      if (run.state === "missed")
        log.warn({ run: run.id, times: run.times }, "scheduled snapshots were missed");
      if (run.state === "running" && schedule !== undefined) startRun(run, schedule);
    }
  }

  /** Only reads the database if a retry may be due. */
  async function retryDueRuns(now: Date): Promise<void> {
    const waiting = (await store.listOpenRuns()).filter(({ state }) => state === "retrying");
    const getRetryTimeMs = ({ nextTryAt }: ScheduleRunRecord): number =>
      Math.min(nextTryAt?.getTime() ?? 0, now.getTime() + longestWaitMs);
    const due = waiting.filter((run) => getRetryTimeMs(run) <= now.getTime());
    tryAgainAtMs = Math.min(
      Number.POSITIVE_INFINITY,
      ...waiting.filter((run) => !due.includes(run)).map(getRetryTimeMs),
    );
    for (const run of due) {
      if (stopping.signal.aborted) return;
      const schedule = await store.find(run.scheduleId);
      if (schedule === null || !schedule.enabled) {
        await store.updateRun(run.id, { state: "failed", nextTryAt: null, finishedAt: now });
        continue;
      }
      if ((await deps.listRestoringDatacenters()).has(toScopeKey(run))) {
        tryAgainAtMs = now.getTime();
        continue;
      }
      const retryFields = { state: "running", nextTryAt: null, requestId: newRequestId() } as const;
      startRun(await store.updateRun(run.id, retryFields), schedule);
    }
  }

  function startRun(run: ScheduleRunRecord, schedule: SnapshotScheduleRecord): void {
    const work = performScheduledRun(runDeps, run, schedule)
      .catch((error: unknown) =>
        log.info({ err: error, runId: run.id }, "run will continue after the next start"),
      )
      .finally(() => {
        runsInProgress.delete(work);
        tryAgainAtMs = Number.NEGATIVE_INFINITY;
      });
    runsInProgress.add(work);
  }

  const rounds = createRounds(replanAndStartDueRuns, {
    name: "schedules",
    everyMs,
    log,
    failure: "schedules could not be checked",
  });

  return {
    /** The last check on the monotonic clock. */
    getLastCheckMs: (): number => last?.monotonicMs ?? clock.monotonicMs(),
    /** Checks once, like the timer. */
    replanAndStartDueRuns,
    /** A schedule was changed. */
    reschedule(): void {
      plannedAtMs = Number.NEGATIVE_INFINITY;
    },
    /** Runs once at start, after the snapshots were handled: finishes runs of ended processes. */
    async cleanUpAfterCrash(): Promise<number> {
      const interruptedRuns = (await store.listOpenRuns()).filter(({ state }) => state === "running");
      for (const run of interruptedRuns) await endInterruptedRun(runDeps, run);
      return interruptedRuns.length;
    },
    start: rounds.start,
    /** Starts no further runs. */
    async stopStartingRuns(): Promise<void> {
      stopping.abort();
      await rounds.stop();
    },
    /** Call it after the snapshots have ended: waits until all results are saved. */
    stop: (): Promise<unknown> => Promise.all(runsInProgress),
  };
}

/** Earlier than any run. */
const beforeAnyRun = new Date(0);
const describeSkipReason = ({ dueAt }: ScheduleRunRecord): string =>
  `The ${dueAt.toISOString().slice(11, 16)} UTC snapshot was still running.`;
const missedText = "Snapkeep wasn't running, a restore was in progress, or the clock was changed.";
const describeMissedRuns = ({ times }: MissedSlots): string =>
  times < missedMax ? missedText : `${missedText} At most ${missedMax} missed runs in a row are counted.`;
/** If the clock is set back, a retry in minutes must not be delayed by days. */
const longestWaitMs = 15 * 60_000;
