/** The last pause is repeated. */
const waitsMs = [250, 1_000, 5_000, 15_000, 60_000];
/** When Snapkeep stops, it only retries briefly, because a full disk may have space again. */
const triesWhileStopping = 2;

type RetryUntilDoneOptions = {
  /**
   * Aborted when Snapkeep stops. The job's own signal doesn't fit, because the end of a cancelled job must be written,
   * too.
   */
  stopping: AbortSignal;
  /** Called after each failed attempt, except for the last one. */
  onFailure: (error: unknown) => void;
};

/**
 * Retries with growing pauses until the work succeeds: a full disk or a locked database must not leave a row as running
 * forever.
 * @throws the last error, only when Snapkeep stops. The next start continues.
 */
export async function retryUntilDone<T>(work: () => Promise<T>, options: RetryUntilDoneOptions): Promise<T> {
  const { stopping, onFailure } = options;
  let triesLeft = triesWhileStopping;
  for (let round = 0; ; round += 1) {
    try {
      return await work();
    } catch (error) {
      if (stopping.aborted && triesLeft === 0) throw error;
      if (stopping.aborted) triesLeft -= 1;
      onFailure(error);
      await sleepUnlessAborted(
        stopping.aborted ? 250 : (waitsMs[Math.min(round, waitsMs.length - 1)] ?? 0),
        stopping,
      );
    }
  }
}

/** An already aborted signal doesn't shorten the pause, so that there is one between the last attempts. */
function sleepUnlessAborted(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const finishSleep = () => {
      clearTimeout(timer);
      signal.removeEventListener("abort", finishSleep);
      resolve();
    };
    const timer = setTimeout(finishSleep, ms);
    signal.addEventListener("abort", finishSleep, { once: true });
  });
}
