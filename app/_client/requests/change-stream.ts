import type { QueryClient } from "@tanstack/react-query";

const name = "snapkeep.changes";
/** The server sends a message at least every 20 s. */
const silentMs = 50_000;
const leastMs = 60_000;
/** A message without changes, which shows that the stream works. */
const heartbeat = "beat";
/** By then, a tab has either opened the stream or heard from the tab that has it. */
const firstMessageMs = 10_000;
/** Delay before opening the stream again, after its end and after an error. */
const reopenAfterMs = { ended: 2_000, refused: 15_000 };
/** Changes in this period may be missing in a page that was just loaded. */
const pageLoadMs = 2_000;

/** Whether the server reports changes. True at first: a page contains its data, and hears of later changes at once. */
let isStreaming = typeof navigator !== "undefined" && "locks" in navigator;
/** The time of the last change of each topic. */
const changedAt = new Map<string, number>();

/** The polling interval: at least a minute while the server reports changes, else `ms`. */
export const choosePollInterval = (ms: number): number => (isStreaming ? Math.max(ms, leastMs) : ms);

const listRecentlyChangedTopics = (ms: number): string[] =>
  [...changedAt].filter(([, atMs]) => atMs >= performance.now() - ms).map(([topic]) => topic);

/** Loads data again that changed while another page was loading. */
export function reloadMissedChanges(client: QueryClient): void {
  for (const topic of listRecentlyChangedTopics(pageLoadMs)) void reloadTopic(client, topic);
}

/**
 * Reloads data when the server reports a change. One tab, chosen with Web Locks, keeps the stream open for all tabs,
 * because a browser has only six connections per server. Without Web Locks or the stream, pages poll.
 * @param reloadRoles renders the page again, with what the user may do now.
 */
export function reloadQueriesOnServerChanges(client: QueryClient, reloadRoles: () => void): () => void {
  if (!("locks" in navigator)) return () => undefined;
  const channel = new BroadcastChannel(name);
  const stop = new AbortController();
  let hasStream = false;
  let timeout = setTimeout(() => handleMessage(null), firstMessageMs);

  function handleMessage(message: string | null): void {
    clearTimeout(timeout);
    if (message === null) {
      // Loads everything that could have changed, and polls from now on.
      if (isStreaming) void client.invalidateQueries();
      isStreaming = false;
      return;
    }
    isStreaming = true;
    timeout = setTimeout(() => handleMessage(null), silentMs);
    if (message === "roles") {
      reloadRoles();
      return void client.invalidateQueries();
    }
    for (const topic of message.split(" ")) {
      if (topic !== heartbeat) changedAt.set(topic, performance.now());
      void reloadTopic(client, topic);
    }
  }

  const broadcast = (message: string | null) => {
    handleMessage(message);
    channel.postMessage(message);
  };
  channel.onmessage = ({ data }) => {
    if (typeof data !== "number") handleMessage(data);
    else if (hasStream) channel.postMessage([heartbeat, ...listRecentlyChangedTopics(data)].join(" "));
  };
  // A new tab announces how old its data may be.
  channel.postMessage(performance.now());
  const openStream = () => {
    hasStream = true;
    return keepStreamOpen(broadcast, stop.signal);
  };
  navigator.locks.request(name, { signal: stop.signal }, openStream).catch(() => undefined);
  return () => {
    stop.abort();
    channel.close();
    clearTimeout(timeout);
  };
}

/** Keeps the stream open until the page closes. */
function keepStreamOpen(broadcast: (message: string | null) => void, stop: AbortSignal): Promise<void> {
  // The lock can be granted after the stop, as when React runs an effect twice in development.
  if (stop.aborted) return Promise.resolve();
  return new Promise((resolve) => {
    let source: EventSource;
    let reopenTimer: ReturnType<typeof setTimeout>;
    // 0 for the start of the page load, because the server rendered the page after that.
    let lastMessageMs = 0;
    const connectEventSource = () => {
      source = new EventSource(`/stream/changes?within=${Math.ceil(performance.now() - lastMessageMs)}`);
      source.onmessage = ({ data }) => {
        lastMessageMs = performance.now();
        broadcast(data);
      };
      source.onerror = () => {
        broadcast(null);
        const wasRefused = source.readyState === EventSource.CLOSED;
        source.close();
        reopenTimer = setTimeout(
          connectEventSource,
          wasRefused ? reopenAfterMs.refused : reopenAfterMs.ended,
        );
      };
    };
    connectEventSource();
    stop.addEventListener("abort", () => {
      source.close();
      clearTimeout(reopenTimer);
      resolve();
    });
  });
}

const reloading = new Set<string>();
const reloadAfterwards = new Set<string>();

/** Frequent changes must not cancel requests in progress again and again. */
async function reloadTopic(client: QueryClient, topic: string): Promise<void> {
  if (reloading.has(topic)) {
    reloadAfterwards.add(topic);
    return;
  }
  reloading.add(topic);
  // A hidden tab loads the data when it becomes visible.
  const refetchType = document.hidden ? "none" : "active";
  await client.invalidateQueries({ queryKey: [topic], refetchType });
  reloading.delete(topic);
  if (reloadAfterwards.delete(topic)) await reloadTopic(client, topic);
}
