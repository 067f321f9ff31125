import type { SnapshotDetail, TakeInput } from "#core/backup/snapshots/contract.ts";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { toAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { RequestContext } from "#core/kernel/operations/operation.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import { createSystemRequest } from "#core/platform/audit/index.ts";
import { retryUntilDone } from "#core/platform/jobs/index.ts";
import type { ScheduleRunRecord, ScheduleStore, SnapshotScheduleRecord } from "./store.ts";

/** The pauses before each retry. The first covers a restart of Consul, and the last leaves time for a repair. */
const waitsMs = [60_000, 5 * 60_000, 15 * 60_000];

export type ScheduleRunDeps = {
  store: ScheduleStore;
  snapshots: Pick<SnapshotService, "waitUntilEnded" | "findByRequest">;
  /** Runs the operation `snapshots.take` as Snapkeep itself, with its audit entries. */
  take: (input: TakeInput, request: RequestContext) => Promise<{ id: string }>;
  clock: SeenClock;
  log: Logger;
  /** Aborted when Snapkeep stops. */
  stopping: AbortSignal;
};

type SnapshotResult = Pick<SnapshotDetail, "id" | "state" | "failureCode" | "failureText">;
type RunResult = Partial<Pick<ScheduleRunRecord, "state" | "attempts" | "nextTryAt" | "snapshotId" | "text">>;

/** Takes the snapshot of a run and saves the result. Only rejects if Snapkeep stops. */
export async function performScheduledRun(
  deps: ScheduleRunDeps,
  run: ScheduleRunRecord,
  schedule: SnapshotScheduleRecord,
): Promise<void> {
  const request = {
    ...createSystemRequest(),
    ...(run.requestId === null ? {} : { requestId: run.requestId }),
  };
  const firstAttempt = await attemptSnapshot(deps, run, schedule, { mode: schedule.mode, request });
  const isLeaderless = firstAttempt.failureCode === "consul_no_leader" && schedule.mode !== "stale";
  if (!isLeaderless || !schedule.staleWithoutLeader) return saveResult(deps, run, firstAttempt);
  const staleRequest = createSystemRequest();
  // Saved before the snapshot starts, so that it can be found after a crash.
  await deps.store.updateRun(run.id, { requestId: staleRequest.requestId });
  await saveResult(
    deps,
    run,
    await attemptSnapshot(deps, run, schedule, { mode: "stale", request: staleRequest }),
  );
}

async function attemptSnapshot(
  { snapshots, take }: ScheduleRunDeps,
  { clusterId, datacenter }: ScheduleRunRecord,
  { maxStaleMs }: SnapshotScheduleRecord,
  { mode, request }: { mode: "consistent" | "stale"; request: RequestContext },
): Promise<SnapshotResult> {
  try {
    const { id } = await take({ clusterId, datacenter, mode, maxStaleMs }, request);
    return await snapshots.waitUntilEnded(id);
  } catch (error) {
    const { code, userMessage } = toAppError(error);
    return { id: "", state: "failed", failureCode: code, failureText: userMessage };
  }
}

/** After a restart, saves the result of a run that was in progress when Snapkeep stopped. */
export async function endInterruptedRun(deps: ScheduleRunDeps, run: ScheduleRunRecord): Promise<void> {
  const snapshot = run.requestId === null ? null : await deps.snapshots.findByRequest(run.requestId);
  const neverStarted = { id: "", state: "failed", failureCode: "stopping", failureText: null } as const;
  await saveResult(deps, run, snapshot ?? neverStarted);
}

async function saveResult(
  { store, clock, log, stopping }: ScheduleRunDeps,
  run: ScheduleRunRecord,
  snapshotResult: SnapshotResult,
): Promise<void> {
  const now = new Date(clock.nowMs());
  const end = toRunResult(run, snapshotResult, now);
  const isOver = end.state !== "retrying";
  if (end.state === "failed")
    log.error({ runId: run.id, datacenter: run.datacenter, reason: end.text }, "a scheduled snapshot failed");
  await retryUntilDone(
    () =>
      store.updateRun(run.id, {
        ...end,
        snapshotId: snapshotResult.id === "" ? run.snapshotId : snapshotResult.id,
        finishedAt: isOver ? now : null,
      }),
    {
      stopping,
      onFailure: (error) => log.error({ err: error, runId: run.id }, "result of a run could not be saved"),
    },
  );
}

function toRunResult(
  run: ScheduleRunRecord,
  { state, failureCode, failureText }: SnapshotResult,
  now: Date,
): RunResult {
  if (state === "verified" || state === "stale") return { state, text: null, nextTryAt: null };
  // A stop of Snapkeep doesn't count as a failed attempt.
  if (failureCode === "stopping" || state === "taking")
    return { state: "retrying", nextTryAt: now, text: "Snapkeep stopped during the run." };
  const waitMs = state === "cancelled" ? undefined : waitsMs[run.attempts];
  const text = failureText ?? "The snapshot failed.";
  if (waitMs === undefined) return { state: "failed", nextTryAt: null, text };
  const nextTryAt = new Date(now.getTime() + waitMs);
  return { state: "retrying", attempts: run.attempts + 1, nextTryAt, text };
}
