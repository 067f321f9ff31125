import { createConflictError } from "#core/kernel/errors.ts";
import type { AuditSubject } from "#core/platform/audit/index.ts";
import { createJobs } from "#core/platform/jobs/index.ts";
import type { RestoreProgress, RestoreRunDeps, RestoreSecrets, RunningRestore } from "./run/deps.ts";
import { isUnanswered } from "./run/outcome-text.ts";
import { createRestoreRun } from "./run/run.ts";
import { createRestoreStepRecorder } from "./run/steps.ts";
import type { RestoreRecord } from "./store.ts";

export type RestoreJobs = ReturnType<typeof createRestoreJobs>;

/** Where a run starts: at the beginning, at the comparison after the last byte, or at the monitoring. */
type StartPhase = "checking" | "comparing" | "watching";
type RunStart = { row: RestoreRecord; secrets: RestoreSecrets; subject: AuditSubject };

/** The running restores of this process, with their typed tokens. */
export function createRestoreJobs(deps: RestoreRunDeps) {
  const { store, clock, log, db, audit } = deps;
  const jobs = createJobs<RestoreProgress>({ audit, db, log, noun: "restore", mayFinish: isSending });
  const restore = createRestoreRun(deps, endEarlierMonitoring);
  const typedSecrets = new Map<string, RestoreSecrets>();
  /** The same for the comparisons after the end of an unanswered restore. */
  const lateSecrets = new Map<string, RestoreSecrets>();

  /** Starts the work on a committed row. */
  function startRestoreJobAtPhase(from: StartPhase, runStart: RunStart): void {
    const { id } = runStart.row;
    if (!lateSecrets.has(id) || runStart.secrets.tokenAfter !== undefined)
      lateSecrets.set(id, runStart.secrets);
    const progress: RestoreProgress = {
      phase: from,
      bytesSent: 0,
      firstByteSent: from !== "checking",
      safetyId: null,
      watching: new AbortController(),
      isEnded: false,
    };
    const steps = createRestoreStepRecorder({ store, clock, log, restoreId: id });
    const work = { checking: restore.run, comparing: restore.conclude, watching: restore.watch }[from];
    const toRunningRestore = (job: RunningRestore["job"]): RunningRestore => ({ ...runStart, job, steps });
    const { done } = jobs.start(id, {
      progress,
      run: (job) => work(toRunningRestore(job)),
      resume: (job) => restore.resume(toRunningRestore(job)),
    });
    void done.then(async () => {
      await steps.flush();
      typedSecrets.delete(id);
      const row = await store.find(id).catch(() => null);
      if (row?.state !== "unknown" || !isUnanswered(row)) lateSecrets.delete(id);
    });
  }

  /** A restore that sends its archive ends the monitoring of earlier ones, because later changes aren't theirs. */
  async function endEarlierMonitoring(restore: RestoreRecord): Promise<void> {
    for (const other of await store.listMonitored(restore.clusterId ?? "", restore.datacenter))
      if (other.id !== restore.id) jobs.get(other.id)?.progress.watching.abort(createOvertakenError(other));
  }

  return {
    get: jobs.get,
    startRestoreJobAtPhase,
    saveEnd: jobs.saveEnd,
    assertNotStopping: jobs.assertNotStopping,
    typedSecrets,
    lateSecrets,
    /** Returns the function that starts a run after its row and first audit entry are committed. */
    createStarter(row: RestoreRecord, secrets: RestoreSecrets): (subject: AuditSubject) => void {
      return (subject) => startRestoreJobAtPhase("checking", { row, secrets, subject });
    },
    /** Restores that have not sent anything end immediately. Others get some time to receive Consul's response. */
    stop: jobs.stop,
  };
}

const createOvertakenError = ({ datacenter }: RestoreRecord) =>
  createConflictError(`Another restore of ${datacenter} has started.`);

const isSending = ({ phase, firstByteSent }: RestoreProgress): boolean =>
  firstByteSent && (phase === "sending" || phase === "applying");
