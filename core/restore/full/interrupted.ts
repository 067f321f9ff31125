import type { RemovableStore } from "#core/engine/storage/index.ts";
import { newCorrelationId } from "#core/kernel/ids.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { AuditSubject } from "#core/platform/audit/index.ts";
import type { RestoreJobs } from "./jobs.ts";
import { lostSecrets } from "./run/deps.ts";
import { buildUnsentRestoreEnd, markInterrupted, snapkeepStopped } from "./run/interruption.ts";
import type { RestoreRecord, RestoreStore } from "./store.ts";
import { createRestoreSubject } from "./system-subject.ts";

type InterruptedDeps = {
  store: RestoreStore;
  clock: Clock;
  checks: RemovableStore;
  jobs: RestoreJobs;
  /** Identifies this process in its rows. */
  runner: string;
};

/**
 * Runs once at start. A restore of a killed process only counts as failed if no byte was sent. Otherwise, the
 * datacenter's data is compared, however long that takes.
 * @returns how many ended immediately, and the correlation IDs of the running ones.
 */
export async function resumeInterruptedRestores(
  deps: InterruptedDeps,
): Promise<{ settled: number; openIntents: Set<string> }> {
  const { store, checks, jobs } = deps;
  for (const id of await checks.list()) await checks.remove(id);
  await checks.removePartials();
  const openIntents = new Set<string>();
  let settled = 0;
  for (const row of await store.listBusy()) {
    await store.endOpenSteps(row.id);
    if (row.firstByteSentAt === null) {
      await jobs.saveEnd(
        buildUnsentRestoreEnd(deps, { row, why: snapkeepStopped, subject: createRestartSubject(row) }),
      );
      settled += 1;
      continue;
    }
    // If the restore had already ended, it was being compared again, which is a separate operation.
    const isRepeatedComparison = row.finishedAt !== null;
    if (!isRepeatedComparison) openIntents.add(row.correlationId);
    const at = new Date(deps.clock.nowMs());
    await store.addEvent({ restoreId: row.id, at, kind: "log", text: snapkeepStopped.line });
    const interrupted = await markInterrupted(deps, row, snapkeepStopped, deps.runner);
    jobs.startRestoreJobAtPhase("comparing", {
      row: interrupted,
      secrets: lostSecrets,
      subject: createRestartSubject(interrupted, isRepeatedComparison),
    });
  }
  for (const row of await store.listAllMonitored())
    jobs.startRestoreJobAtPhase("watching", {
      row,
      secrets: lostSecrets,
      subject: createRestartSubject(row),
    });
  return { settled, openIntents };
}

function createRestartSubject(row: RestoreRecord, isCheck = false): AuditSubject {
  return isCheck
    ? createRestoreSubject(row, { action: "restore.check", by: "restart", correlationId: newCorrelationId() })
    : createRestoreSubject(row, { action: "restore.run", by: "restart" });
}
