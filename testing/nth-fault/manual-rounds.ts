import type { createRounds } from "#core/kernel/rounds.ts";
import type { WorkerName } from "#core/kernel/workers/worker-names.ts";

const neverMs = 2 ** 31 - 1;
const running = new Set<Promise<unknown>>();

/** Runs one round of each worker that is started. */
export const roundOf = new Map<WorkerName, () => Promise<unknown>>();

export const roundsEnded = (): Promise<unknown> => Promise.allSettled(running);

/** Takes the timers from the workers. Apart from those of the start, rounds only run when a scene says so. */
export const withoutTimers =
  (create: typeof createRounds): typeof createRounds =>
  (work, options) => {
    function runRound(): Promise<unknown> {
      const round: Promise<unknown> = (async () => work())().finally(() => running.delete(round));
      running.add(round);
      return round;
    }
    const firstAfterMs = options.firstAfterMs === 0 ? 0 : neverMs;
    const rounds = create(runRound, { ...options, everyMs: neverMs, firstAfterMs });
    return {
      ...rounds,
      start(): void {
        roundOf.set(options.name, runRound);
        rounds.start();
      },
    };
  };
