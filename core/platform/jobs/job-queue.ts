import { createTurn, type Turn } from "./turn.ts";

export type JobQueue = ReturnType<typeof createJobQueue>;

type QueuedJob = {
  signal: AbortSignal;
  /** The system that the job asks, such as a datacenter. */
  system: string;
  /** Lower ranks go first, and equal ones in order of arrival. A rank can change while the job waits. */
  rank?: () => number;
};

/**
 * Limits how many jobs work at once. A job that only waits for its system lets others work, and continues before any
 * new one. It still counts for that system, which never has more jobs than the limit.
 */
export function createJobQueue(limit: number) {
  const waitingJobs = new Map<QueuedJob, () => void>();
  const startedJobs = new Set<QueuedJob>();
  const workingJobs = new Set<QueuedJob>();

  const hasCapacity = (system: string): boolean =>
    [...startedJobs].filter((job) => job.system === system).length < limit;
  const getJobRank = (job: QueuedJob): number => job.rank?.() ?? 0;

  function pickNextJob(): QueuedJob | undefined {
    const jobs = [...waitingJobs.keys()];
    return (
      jobs.find((job) => startedJobs.has(job)) ??
      jobs.sort((a, b) => getJobRank(a) - getJobRank(b)).find(({ system }) => hasCapacity(system))
    );
  }

  function startWaitingJobs(): void {
    while (workingJobs.size < limit) {
      const job = pickNextJob();
      if (job === undefined) return;
      startedJobs.add(job);
      workingJobs.add(job);
      waitingJobs.get(job)?.();
      waitingJobs.delete(job);
    }
  }

  function waitForSlot(job: QueuedJob): Promise<void> {
    const { signal } = job;
    return new Promise((resolve, reject) => {
      signal.throwIfAborted();
      const leaveQueueOnAbort = () => {
        waitingJobs.delete(job);
        reject(signal.reason);
      };
      signal.addEventListener("abort", leaveQueueOnAbort, { once: true });
      waitingJobs.set(job, () => {
        signal.removeEventListener("abort", leaveQueueOnAbort);
        resolve();
      });
      startWaitingJobs();
    });
  }

  function releaseSlot(job: QueuedJob): void {
    workingJobs.delete(job);
    startWaitingJobs();
  }

  return {
    /** Whether a job for this system would start at once. */
    isFree: (system: string): boolean => workingJobs.size < limit && hasCapacity(system),

    /** @throws what `work` throws, or the signal's reason if that aborts while the job waits. */
    async run<T>(request: QueuedJob, work: (turn: Turn) => Promise<T>): Promise<T> {
      const job = { ...request };
      // A stream can deliver another piece after its job has ended.
      const reacquireSlot = async () => (startedJobs.has(job) ? waitForSlot(job) : undefined);
      await waitForSlot(job);
      try {
        return await work(createTurn({ stepAside: () => releaseSlot(job), reacquireSlot }));
      } finally {
        waitingJobs.get(job)?.();
        waitingJobs.delete(job);
        startedJobs.delete(job);
        releaseSlot(job);
      }
    },
  };
}
