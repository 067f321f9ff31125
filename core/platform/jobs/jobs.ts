import type { Database, Tx } from "#core/engine/db/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { AuditService, AuditSubject } from "#core/platform/audit/index.ts";
import { retryUntilDone } from "./retry-until-done.ts";

/** The outcome of a job, for its row and the audit log. Either both are written or neither. */
export type JobEnd = {
  subject: AuditSubject;
  outcome: "ok" | "failed" | "unknown";
  text: string;
  /** Writes the job's row. Jobs that only exist in memory have none. */
  row?: (tx: Tx) => Promise<unknown>;
};

/** A long operation in this process. */
export type RunningJob<Progress> = {
  readonly id: string;
  /** The progress that isn't in the row yet. */
  readonly progress: Progress;
  /** Aborted when the job is cancelled or Snapkeep stops. Its reason is an AppError that says which. */
  readonly signal: AbortSignal;
  /** Aborted when Snapkeep stops, and only then. */
  readonly stopping: AbortSignal;
  /** Resolves when the job has ended, whatever the outcome. */
  readonly done: Promise<void>;
  abort(reason: AppError): void;
  /**
   * Retries a write that the job requires until it succeeds.
   * @throws only when Snapkeep stops. The next start continues with the row.
   */
  saveWithRetries<T>(work: () => Promise<T>): Promise<T>;
  /** Saves the job's final row and audit entry, with the same retries as `saveWithRetries`. */
  end(jobEnd: JobEnd): Promise<void>;
};

type JobWork<Progress> = {
  progress: Progress;
  run: (job: RunningJob<Progress>) => Promise<void>;
  /** Finishes a run that failed because of a bug. Retried until it succeeds. */
  resume?: (job: RunningJob<Progress>) => Promise<void>;
};

export type JobsDeps<Progress> = {
  /** For the log: `drill`, `restore`. */
  noun: string;
  db: Pick<Database, "transaction">;
  audit: Pick<AuditService, "write">;
  log: Logger;
  /** What was not done, as the text of a job that ended because Snapkeep stopped. */
  stoppedText?: string;
  /** Whether a job gets some time to finish when Snapkeep stops. */
  mayFinish?: (progress: Progress) => boolean;
};

/** Writes the end of a job in one transaction. */
export function createJobOutcomeWriter({ db, audit }: Pick<JobsDeps<unknown>, "db" | "audit">) {
  return ({ subject, outcome, text, row }: JobEnd): Promise<void> =>
    db.transaction(async (tx) => {
      await row?.(tx);
      await audit.write(subject, outcome, text, tx);
    });
}

/** Runs the jobs of one kind from their start until their outcome is written. */
export function createJobs<Progress>(deps: JobsDeps<Progress>) {
  const { noun, log, stoppedText = "Snapkeep stopped.", mayFinish = () => false } = deps;
  const jobs = new Map<string, RunningJob<Progress> & { stop: () => void }>();
  const saveEnd = createJobOutcomeWriter(deps);
  let isStopping = false;

  function start(id: string, { progress, run, resume }: JobWork<Progress>): RunningJob<Progress> {
    const controller = new AbortController();
    const stopping = new AbortController();
    const logFields = { [`${noun}Id`]: id };
    const createRetryOptions = (message: string) => ({
      stopping: stopping.signal,
      onFailure: (error: unknown) => log.error({ err: error, ...logFields }, message),
    });
    const saveWithRetries = <T>(work: () => Promise<T>) =>
      retryUntilDone(work, createRetryOptions(`state of a ${noun} could not be saved; retrying`));
    const resumeOptions = createRetryOptions(`${noun} interrupted; resuming`);
    let done: Promise<void> = Promise.resolve();
    const job = {
      id,
      progress,
      signal: controller.signal,
      stopping: stopping.signal,
      get done() {
        return done;
      },
      abort: (reason: AppError) => controller.abort(reason),
      saveWithRetries,
      end: (jobEnd: JobEnd) => saveWithRetries(() => saveEnd(jobEnd)),
      stop(): void {
        controller.abort(new AppError("stopping", stoppedText, { retryable: true }));
        stopping.abort();
      },
    };
    jobs.set(id, job);
    // Snapkeep may have stopped after the row was committed.
    if (isStopping) job.stop();
    const runOrResume = async () => {
      try {
        await run(job);
      } catch (error) {
        if (stopping.signal.aborted || resume === undefined) throw error;
        resumeOptions.onFailure(error);
        await retryUntilDone(() => resume(job), resumeOptions);
      }
    };
    done = runOrResume()
      .catch((error: unknown) => {
        if (stopping.signal.aborted)
          log.info({ err: error, ...logFields }, `${noun} will continue after the next start`);
        else
          log.error(
            { err: error, ...logFields },
            `${noun} could not be completed; retrying after the next start`,
          );
      })
      .finally(() => {
        // The row may have ended a moment earlier, and a new job may have started for it.
        if (jobs.get(id) === job) jobs.delete(id);
      });
    return job;
  }

  return {
    start,
    saveEnd,
    get: (id: string): RunningJob<Progress> | null => jobs.get(id) ?? null,

    isStopping: () => isStopping,
    /** @throws AppError `stopping`. */
    assertNotStopping(): void {
      if (!isStopping) return;
      const userMessage = "Snapkeep is shutting down. Nothing was started.";
      throw new AppError("stopping", userMessage, { retryable: true });
    },

    /** Ends every job with its reason, and waits until all are over. */
    async stop(graceMs = 0): Promise<void> {
      isStopping = true;
      const runningJobs = [...jobs.values()];
      for (const job of runningJobs) if (!mayFinish(job.progress)) job.stop();
      const untilMs = performance.now() + graceMs;
      while (runningJobs.some((job) => mayFinish(job.progress)) && performance.now() < untilMs)
        await new Promise((resolve) => setTimeout(resolve, 50));
      for (const job of runningJobs) job.stop();
      await Promise.all(runningJobs.map((job) => job.done));
    },
  };
}

/** The reason for the end of a cancelled job. */
export const createCancelledByError = (name: string, rest = ""): AppError =>
  new AppError("cancelled", `Cancelled by ${name}.${rest === "" ? "" : ` ${rest}`}`);
