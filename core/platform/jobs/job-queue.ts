export type JobQueue = ReturnType<typeof createJobQueue>;

/** Limits how many jobs run at once. The others wait in order of arrival. */
export function createJobQueue(limit: number) {
  let busy = 0;
  const waiting = new Set<() => void>();

  function end(): void {
    busy -= 1;
    const [next] = waiting;
    next?.();
  }

  return {
    isFree: () => busy < limit,
    /**
     * Resolves when the job can run, with a function that ends its turn.
     * @throws the signal's reason if that aborts first. The job then leaves the queue.
     */
    take: (signal: AbortSignal): Promise<() => void> =>
      new Promise((resolve, reject) => {
        const leave = () => {
          waiting.delete(begin);
          reject(signal.reason);
        };
        const begin = () => {
          waiting.delete(begin);
          signal.removeEventListener("abort", leave);
          busy += 1;
          resolve(end);
        };
        if (signal.aborted) leave();
        else if (busy < limit) begin();
        else {
          waiting.add(begin);
          signal.addEventListener("abort", leave, { once: true });
        }
      }),
  };
}
