import { AppError, isAppError } from "./errors.ts";
import type { Logger } from "./logger.ts";
import { noteFailure, type RunRound, supervision } from "./workers/round-state.ts";
import type { WorkerName } from "./workers/worker-names.ts";

type Options = {
  name: WorkerName;
  everyMs: number;
  /** Adds a round soon after the start. With 0, it begins before `start` returns. */
  firstAfterMs?: number;
  log: Logger;
  /** The log message if a round fails. */
  failure: string;
};

/** The reason with which a stop aborts work that can be repeated. */
export const createStoppingError = (): AppError =>
  new AppError("stopping", "Snapkeep stopped before this finished.", { retryable: true });

export const isAbandoned = (error: unknown): boolean => isAppError(error, "stopping");

/** Only tests add names. These workers still run their round at the start, but their timers start no further one. */
export const pausedWorkers = new Set<WorkerName>();

/** Repeats work at an interval. If the last round is still running, the next one is skipped. */
export function createRounds(work: () => unknown, { name, everyMs, firstAfterMs, log, failure }: Options) {
  const stopping = new AbortController();
  let interval: NodeJS.Timeout | undefined;
  let first: NodeJS.Timeout | undefined;
  let round: Promise<void> | null = null;
  let runRound: RunRound = (unsupervised) => unsupervised();

  async function run(): Promise<void> {
    try {
      await work();
    } catch (error) {
      if (isAbandoned(error)) return;
      noteFailure();
      log.warn({ err: error }, failure);
    }
  }

  function begin(): void {
    round ??= runRound(run).finally(() => {
      round = null;
    });
  }

  function onTimer(): void {
    if (!pausedWorkers.has(name)) begin();
  }

  return {
    /** Aborted by `stop`. A long round then returns or throws the reason, which isn't a failure. */
    signal: stopping.signal,
    isStarted: (): boolean => interval !== undefined,
    start(): void {
      if (interval !== undefined) return;
      runRound = supervision.getStore()?.enroll?.(name) ?? runRound;
      interval = setInterval(onTimer, everyMs).unref();
      if (firstAfterMs === 0) begin();
      else if (firstAfterMs !== undefined) first = setTimeout(onTimer, firstAfterMs).unref();
    },
    /** Starts no further round, aborts the running one, and waits for it. */
    async stop(): Promise<void> {
      stopping.abort(createStoppingError());
      clearTimeout(first);
      clearInterval(interval);
      interval = undefined;
      await round;
    },
  };
}
