import { AppError, type ErrorCode, type ErrorReason, toAppError } from "#core/kernel/errors.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { systemTimer, type Timer } from "#core/kernel/time/timer.ts";

/** Right after a restore, Consul elects a leader first. The election can take longer. */
const pausesMs = [250, 500, 1_000, 2_000, 5_000];
const limitEveryMs = 250;
/** Errors that a retry can't fix, such as a missing or damaged stored archive. An interrupted download is retried. */
const permanentErrorCodes: ReadonlySet<ErrorCode> = new Set(["not_found", "archive_invalid", "conflict"]);

/** Why the datacenter could not be compared. */
export type FailedRestoreComparison = {
  problem: string;
  code: ErrorCode;
  reason?: ErrorReason;
  /** The comparison before the failed one saw a new leader without the restored data. */
  isMissingOnNewLeader?: boolean;
};

type RetryLimits = {
  nowMs: () => number;
  untilMs: number;
  /** Right after a restore, ACLs may not be loaded yet. A token that is denied for longer will stay denied. */
  readDeniedForMs: () => Promise<number>;
  signal: AbortSignal;
  onRetry: (problem: string) => Promise<void>;
  sleep?: Timer["sleep"];
};

/**
 * Repeats a comparison until it succeeds, or until `untilMs` on the monotonic clock. A comparison that still runs then
 * is aborted: a Consul that accepts the request and never responds must not block other restores.
 * @returns the last problem if the time was not enough.
 */
export async function retryComparisonUntil<Result>(
  compare: (signal: AbortSignal) => Promise<Result>,
  limits: RetryLimits,
): Promise<Result | FailedRestoreComparison> {
  let lastProblem = "";
  let deniedSinceMs: number | null = null;
  for (let round = 0; ; round += 1) {
    using limit = createTimeLimitSignal(limits);
    try {
      return await compare(limit.signal);
    } catch (error) {
      limits.signal.throwIfAborted();
      if (limit.isOver()) return createTimedOutResult(lastProblem);
      const failure = toAppError(error);
      const { code, reason } = failure;
      const problem = code === "internal" ? failure.message : failure.userMessage;
      const nowMs = limits.nowMs();
      deniedSinceMs = code === "consul_denied" ? (deniedSinceMs ?? nowMs) : null;
      const isDenied = deniedSinceMs !== null && nowMs - deniedSinceMs > (await limits.readDeniedForMs());
      const pauseMs = pausesMs[Math.min(round, pausesMs.length - 1)] ?? 0;
      if (isDenied || permanentErrorCodes.has(code) || nowMs + pauseMs > limits.untilMs)
        return { problem, code, reason };
      if (problem !== lastProblem) await limits.onRetry(problem);
      lastProblem = problem;
      await sleepOrThrowOnAbort(pauseMs, limits.signal, limits.sleep);
    }
  }
}

function createTimedOutResult(lastProblem: string): FailedRestoreComparison {
  const before = lastProblem === "" ? "" : ` Before that: ${ensureFullStop(lastProblem)}`;
  return {
    problem: `The comparison timed out before Consul sent a complete response.${before}`,
    code: "consul_unreachable",
  };
}

/** A signal for a single comparison. It aborts with the run's signal, or at the time limit on the monotonic clock. */
function createTimeLimitSignal({ nowMs, untilMs, signal }: RetryLimits) {
  const controller = new AbortController();
  let isOver = false;
  const onAbort = () => controller.abort(signal.reason);
  const timer = setInterval(() => {
    if (nowMs() < untilMs) return;
    isOver = true;
    controller.abort(new AppError("consul_unreachable", "Consul didn't send a complete response in time."));
  }, limitEveryMs);
  if (signal.aborted) onAbort();
  else signal.addEventListener("abort", onAbort, { once: true });
  return {
    signal: controller.signal,
    isOver: () => isOver,
    [Symbol.dispose]: () => {
      clearInterval(timer);
      signal.removeEventListener("abort", onAbort);
    },
  };
}

/** @throws the signal's reason if it aborts in the meantime. */
export async function sleepOrThrowOnAbort(
  ms: number,
  signal: AbortSignal,
  sleep = systemTimer.sleep,
): Promise<void> {
  await sleep(ms, signal).catch(() => undefined);
  signal.throwIfAborted();
}
