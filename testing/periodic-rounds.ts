import { pausedWorkers } from "#core/kernel/rounds.ts";
import type { WorkerName } from "#core/kernel/workers/worker-names.ts";

/** Lets these workers follow their timers until the end of the test file. Outside of Vitest, all of them always do. */
export function runPeriodically(...names: WorkerName[]): void {
  for (const name of names) pausedWorkers.delete(name);
}
