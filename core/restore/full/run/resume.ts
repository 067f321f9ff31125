import type { createPostRestoreSteps } from "./conclude.ts";
import type { RestoreRunDeps, RunningRestore } from "./deps.ts";
import { buildUnsentRestoreEnd, failedInternally, markInterrupted } from "./interruption.ts";

/**
 * Continues a run that failed because of a bug, as the next start would, until its row has an outcome. Nothing else can
 * write to the datacenter until then, so it shouldn't wait for a restart. It still has the typed tokens.
 */
export function createResume(deps: RestoreRunDeps, conclusion: ReturnType<typeof createPostRestoreSteps>) {
  return async function resume(restoring: RunningRestore): Promise<void> {
    const { job, steps, subject } = restoring;
    job.signal.throwIfAborted();
    const row = await deps.store.find(restoring.row.id);
    if (row === null) return;
    if (row.phase === "watching") return conclusion.watch({ ...restoring, row });
    // The run has ended. If the row shows a comparison, that is a separate operation.
    if (job.progress.isEnded) return;
    if (row.state !== "running" && row.state !== "interrupted") return;
    job.progress.phase = "comparing";
    await steps.log(failedInternally.line);
    if (row.firstByteSentAt === null) {
      await job.end(buildUnsentRestoreEnd(deps, { row, why: failedInternally, subject }));
      job.progress.phase = "done";
      return;
    }
    const interrupted = await markInterrupted(deps, row, failedInternally, row.runner);
    await conclusion.verifyEndAndMonitorRestore({ ...restoring, row: interrupted });
  };
}
