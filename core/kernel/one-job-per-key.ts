/**
 * Runs background work, at most one job per key, so that a stuck job only blocks its own key. There is no queue: a job
 * for a busy key is dropped, and the caller's next round offers it again.
 */
export function createOneJobPerKey() {
  const running = new Map<string, Promise<void>>();
  return {
    /**
     * Does nothing if the last job of this key is still running.
     * @param work must not reject.
     * @returns the running job.
     */
    startUnlessBusy(key: string, work: () => Promise<void>): Promise<void> {
      const runningJob = running.get(key);
      if (runningJob !== undefined) return runningJob;
      const job = work().finally(() => running.delete(key));
      running.set(key, job);
      return job;
    },
    isBusy: (key: string): boolean => running.has(key),
    idle: async (): Promise<void> => void (await Promise.all(running.values())),
  };
}
