/**
 * Runs at most one job per key, so that a stuck job only blocks its own key. There is no queue: a call for a busy key
 * joins the running job, and gets its result or its failure.
 */
export function createOneJobPerKey<Result = void>() {
  const running = new Map<string, Promise<Result>>();
  return {
    /**
     * Does nothing if the last job of this key is still running.
     * @param work must not reject unless a caller awaits the job.
     * @returns the running job.
     */
    startUnlessBusy(key: string, work: () => Promise<Result>): Promise<Result> {
      const runningJob = running.get(key);
      if (runningJob !== undefined) return runningJob;
      const job = work().finally(() => running.delete(key));
      running.set(key, job);
      return job;
    },
    isBusy: (key: string): boolean => running.has(key),
    /** Waits for the running jobs, and rejects as soon as one of them does. */
    idle: async (): Promise<void> => void (await Promise.all(running.values())),
    /** Waits for all running jobs, also if some fail. */
    settled: async (): Promise<void> => void (await Promise.allSettled(running.values())),
  };
}
