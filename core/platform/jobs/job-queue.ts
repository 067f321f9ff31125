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
  const waiting = new Map<QueuedJob, () => void>();
  const begun = new Set<QueuedJob>();
  const working = new Set<QueuedJob>();

  const hasCapacity = (system: string): boolean =>
    [...begun].filter((job) => job.system === system).length < limit;
  const rankOf = (job: QueuedJob): number => job.rank?.() ?? 0;

  function nextJob(): QueuedJob | undefined {
    const jobs = [...waiting.keys()];
    return (
      jobs.find((job) => begun.has(job)) ??
      jobs.sort((a, b) => rankOf(a) - rankOf(b)).find(({ system }) => hasCapacity(system))
    );
  }

  function advance(): void {
    while (working.size < limit) {
      const job = nextJob();
      if (job === undefined) return;
      begun.add(job);
      working.add(job);
      waiting.get(job)?.();
      waiting.delete(job);
    }
  }

  function lineUp(job: QueuedJob): Promise<void> {
    const { signal } = job;
    return new Promise((resolve, reject) => {
      signal.throwIfAborted();
      const leave = () => {
        waiting.delete(job);
        reject(signal.reason);
      };
      signal.addEventListener("abort", leave, { once: true });
      waiting.set(job, () => {
        signal.removeEventListener("abort", leave);
        resolve();
      });
      advance();
    });
  }

  function stepAside(job: QueuedJob): void {
    working.delete(job);
    advance();
  }

  return {
    /** Whether a job for this system would start at once. */
    isFree: (system: string): boolean => working.size < limit && hasCapacity(system),

    /** @throws what `work` throws, or the signal's reason if that aborts while the job waits. */
    async run<T>(wanted: QueuedJob, work: (turn: Turn) => Promise<T>): Promise<T> {
      const job = { ...wanted };
      // A stream can deliver another piece after its job has ended.
      const comeBack = async () => (begun.has(job) ? lineUp(job) : undefined);
      await lineUp(job);
      try {
        return await work(createTurn({ stepAside: () => stepAside(job), comeBack }));
      } finally {
        waiting.get(job)?.();
        waiting.delete(job);
        begun.delete(job);
        stepAside(job);
      }
    },
  };
}
