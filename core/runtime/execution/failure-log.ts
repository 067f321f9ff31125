import { type AppError, errorTable, toAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";

export type LogFailure = ReturnType<typeof createFailureLog>;

/**
 * Logs each error response once, by the level of its code, even if it passes here twice.
 * @returns the error to send to the client.
 */
export function createFailureLog(log: Logger) {
  const logged = new WeakSet<AppError>();
  return (thrown: unknown, about: { requestId: string; operation?: string }, message: string): AppError => {
    const failure = toAppError(thrown);
    if (logged.has(failure)) return failure;
    logged.add(failure);
    log[errorTable[failure.code].logLevel]({ ...about, code: failure.code, err: failure }, message);
    return failure;
  };
}
