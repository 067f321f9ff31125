import { type ConsulClient, isRateLimited, waitOutRateLimit } from "#core/engine/consul/index.ts";

/** If the same request is refused for this long, Consul isn't just busy. */
const patienceMs = 120_000;

type RateLimitWaitOptions = {
  /** Aborts the wait. */
  stopped: AbortSignal;
  /** Gets the reason while waiting, and null when it continues. */
  onWait: (text: string | null) => void;
};

/** A client that waits if Consul asks to slow down, and then repeats the request. */
export function createRetryingClient(
  client: ConsulClient,
  { stopped, onWait }: RateLimitWaitOptions,
): ConsulClient {
  const reportWaiting = () => onWait("Consul is rate-limiting requests. Snapkeep waits and then continues.");
  const retryOnRateLimit = <T>(
    sendRequest: () => Promise<T>,
    isRefused?: (answer: T) => boolean,
  ): Promise<T> =>
    waitOutRateLimit(sendRequest, { patienceMs, signal: stopped, isRefused, onWait: reportWaiting }).finally(
      () => onWait(null),
    );

  // The client's own wait is turned off, because the page wouldn't show it.
  return {
    ...client,
    getJson: (path, options) => retryOnRateLimit(() => client.getJson(path, { ...options, patienceMs: 0 })),
    change: (path, requestOptions) =>
      retryOnRateLimit(() => client.change(path, requestOptions), isRateLimited),
    getItems: async function* (path, requestOptions) {
      // A list can only be requested again before its first item.
      const { items, first } = await retryOnRateLimit(async () => {
        const items = client.getItems(path, { ...requestOptions, patienceMs: 0 });
        return { items, first: await items.next() };
      });
      if (first.done) return;
      yield first.value;
      yield* items;
    },
  };
}
