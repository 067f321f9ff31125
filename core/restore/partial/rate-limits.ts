import { setTimeout as sleep } from "node:timers/promises";
import { type ConsulClient, consulSays } from "#core/engine/consul/index.ts";
import { isAppError } from "#core/kernel/errors.ts";

/** Consul's limits count by the second. */
const firstWaitMs = 250;
const longestWaitMs = 5_000;
/** If the same request is refused for this long, Consul isn't just busy. */
const patienceMs = 120_000;

type Answer = { status: number; text: string };
export type RetryOptions = {
  /** Aborts the wait. */
  stopped: AbortSignal;
  /** Gets the reason while waiting, and null when it continues. */
  onWait: (text: string | null) => void;
};

/**
 * Whether one of Consul's rate limits rejected the request (`limits.rpc_rate`, `limits.request_limits`). They apply
 * before any work, so nothing was written. A 503 with another text can come after a write.
 */
export function isRateLimited({ status, text }: Answer): boolean {
  return status === 429 || (status >= 500 && consulSays("rateLimited", text));
}

/** A client that waits if Consul asks to slow down, and then repeats the request. */
export function createRetryingClient(client: ConsulClient, { stopped, onWait }: RetryOptions): ConsulClient {
  async function patiently<T>(ask: () => Promise<T>, isRefused: (answer: T) => boolean): Promise<T> {
    const endsMs = performance.now() + patienceMs;
    for (let waitMs = firstWaitMs; ; waitMs = Math.min(waitMs * 2, longestWaitMs)) {
      const answer = await ask().then(
        (value) => ({ end: () => value, isRefused: isRefused(value) }),
        (error: unknown) => ({ end: () => Promise.reject(error), isRefused: isLimit(error) }),
      );
      if (!answer.isRefused || stopped.aborted || performance.now() + waitMs > endsMs) {
        onWait(null);
        return answer.end();
      }
      onWait("Consul is rate-limiting requests. Snapkeep waits and then continues.");
      await sleep(waitMs, undefined, { signal: stopped }).catch(() => undefined);
    }
  }

  return {
    ...client,
    getJson: (path, options) =>
      patiently(
        () => client.getJson(path, options),
        () => false,
      ),
    change: (path, wanted) => patiently(() => client.change(path, wanted), isRateLimited),
    getItems: async function* (path, wanted) {
      // A list can only be requested again before its first item.
      const { items, first } = await patiently(
        async () => {
          const items = client.getItems(path, wanted);
          return { items, first: await items.next() };
        },
        () => false,
      );
      if (first.done) return;
      yield first.value;
      yield* items;
    },
  };
}

/** For reads, the rate limit is an error without a status. */
function isLimit(error: unknown): boolean {
  if (!isAppError(error) || error.code !== "consul_error") return false;
  if (consulSays("rateLimited", error) || consulSays("tooManyConnections", error)) return true;
  // A gateway's words, or the client's for a status without a known text.
  return /rate limit|too many requests|slow down/i.test(error.userMessage);
}
