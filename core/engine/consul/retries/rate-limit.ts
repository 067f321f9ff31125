import { setTimeout as sleep } from "node:timers/promises";
import { AppError } from "#core/kernel/errors.ts";
import { hasConsulErrorText } from "../errors/consul-texts.ts";
import type { ConsulTextResponse } from "../errors/gateway-responses.ts";

/** Consul, or a gateway in front of it, is reachable and asks Snapkeep to slow down. */
export class RateLimitError extends AppError {
  constructor(userMessage: string) {
    super("consul_error", userMessage, { retryable: true });
  }
}

/**
 * Whether one of Consul's rate limits rejected the request (`limits.rpc_rate`, `limits.request_limits`). They apply
 * before any work, so nothing was written. A 503 with another text can come after a write.
 */
export function isRateLimited({ status, text }: ConsulTextResponse): boolean {
  return status === 429 || (status >= 500 && hasConsulErrorText("rateLimited", text));
}

/** Consul's limits count by the second. */
const firstWaitMs = 250;
const longestWaitMs = 5_000;
/** Someone may be waiting for a page. */
const defaultPatienceMs = 5_000;

export type RateLimitPatience = {
  /** How long a request is repeated while a rate limit rejects it. By default, a few seconds. */
  patienceMs?: number;
};
type Waiting<T> = RateLimitPatience & {
  /** Ends the wait. One last attempt follows. */
  signal?: AbortSignal;
  /** For requests that return a refusal instead of throwing it. */
  isRefused?: (answer: T) => boolean;
  onWait?: () => void;
};

/** Repeats a request while a rate limit rejects it. Ends like its last attempt. */
export async function waitOutRateLimit<T>(
  sendRequest: () => Promise<T>,
  { patienceMs = defaultPatienceMs, signal, isRefused = () => false, onWait }: Waiting<T>,
): Promise<T> {
  const endsMs = performance.now() + patienceMs;
  for (let waitMs = firstWaitMs; ; waitMs = Math.min(waitMs * 2, longestWaitMs)) {
    const attempt = sendRequest();
    const isLimited = await attempt.then(isRefused, (error: unknown) => error instanceof RateLimitError);
    if (!isLimited || signal?.aborted || performance.now() + waitMs > endsMs) return attempt;
    onWait?.();
    // Requests that were refused together must not return together.
    await sleep(waitMs * (0.75 + Math.random() / 2), undefined, { signal }).catch(() => undefined);
  }
}
