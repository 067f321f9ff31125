import { waitAtMost } from "#core/kernel/concurrency/wait-at-most.ts";
import { AppError, toAppError } from "#core/kernel/errors.ts";

/** Resolves with the result of some work or with its failure, at the latest when the test's time is up. */
export type DeadlineWaiter = <T>(work: Promise<T>) => Promise<T | AppError>;

export function createDeadlineWaiter(limitMs: number): DeadlineWaiter {
  const endsMs = performance.now() + limitMs;
  return async (work) =>
    (await waitAtMost(work, Math.max(0, endsMs - performance.now())))
      ? work.catch(toAppError)
      : new AppError("consul_unreachable", "No response in time.", { retryable: true });
}
