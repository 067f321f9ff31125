import type { Query, QueryClient } from "@tanstack/react-query";
import { ApiError, fetchSessionError, getLastResponseAtMs } from "./api.ts";

/** Why the page may be out of date, and when its data was last known to be current. */
export type Staleness = { reason: string; sinceMs: number };

/** After this long without a response, the page sends a request, because heartbeats continue while the database hangs. */
const quietMs = 30_000;
const roundMs = 5_000;

/** Errors that say nothing about the data. Others, such as a missing object or Consul's errors, are shown by their panel. */
const refusals: readonly ApiError["code"][] = [
  "internal",
  "stopping",
  "storage_failed",
  "rate_limited",
  "unauthenticated",
  "forbidden",
];

type Loaded = { data: unknown; error: Error | null };

const isFailedReload = ({ data, error }: Loaded): boolean =>
  data !== undefined && error !== null && (!(error instanceof ApiError) || refusals.includes(error.code));

/** The error that a panel shows itself. If it only couldn't reload its data, the page's banner says so for all panels. */
export const pickPanelError = (query: Loaded): Error | null => (isFailedReload(query) ? null : query.error);

const failedReloads = { type: "active", predicate: ({ state }: Query) => isFailedReload(state) } as const;

/** Reports every few seconds whether the page is out of date, and loads its data again as soon as that works. */
export function watchForOutdatedPageData(
  client: QueryClient,
  report: (staleness: Staleness | null) => void,
): () => void {
  let silence: Staleness | null = null;
  let isChecking = false;

  async function probeServerAndRefetch(): Promise<void> {
    const sinceMs = getLastResponseAtMs();
    const error = await fetchSessionError();
    // Requests from the time of the silence may never end, so this replaces them.
    if (error === null && silence !== null) void client.invalidateQueries();
    else if (error === null) void client.refetchQueries(failedReloads, { cancelRefetch: false });
    silence = error === null ? null : { reason: error.message, sinceMs };
  }

  function findOldestFailure(): Staleness | null {
    const failures = client
      .getQueryCache()
      .findAll(failedReloads)
      .map(({ state }) => ({ reason: state.error?.message ?? "", sinceMs: state.dataUpdatedAt }));
    return failures.sort((failure, other) => failure.sinceMs - other.sinceMs)[0] ?? null;
  }

  async function checkAndReport(): Promise<void> {
    if (isChecking || document.hidden) return;
    isChecking = true;
    const isQuiet = Math.abs(Date.now() - getLastResponseAtMs()) >= quietMs;
    if (isQuiet || !navigator.onLine || silence !== null || findOldestFailure() !== null)
      await probeServerAndRefetch();
    isChecking = false;
    report(silence ?? findOldestFailure());
  }

  const stop = new AbortController();
  const timer = setInterval(() => void checkAndReport(), roundMs);
  for (const type of ["offline", "online", "visibilitychange"])
    window.addEventListener(type, () => void checkAndReport(), { signal: stop.signal });
  return () => {
    clearInterval(timer);
    stop.abort();
  };
}
