import { AsyncLocalStorage } from "node:async_hooks";
import type { WorkerName } from "./worker-names.ts";

/** Runs one round of a worker, and records how it goes. */
export type RunRound = (work: () => Promise<void>) => Promise<void>;

/** Lets code at any depth report to `supervisor.ts`. */
export const supervision = new AsyncLocalStorage<{
  /** Set while the workers start. */
  enroll?: (name: WorkerName) => RunRound;
  round?: { noteProgress(): void; noteFailure(): void };
}>();

/** Records progress of the caller's round, so that it doesn't count as hanging. Every database statement does this. */
export const noteProgress = (): void => supervision.getStore()?.round?.noteProgress();

/** Counts the caller's round as failed, where an error is caught so that the rest of the work can go on. */
export const noteFailure = (): void => supervision.getStore()?.round?.noteFailure();
