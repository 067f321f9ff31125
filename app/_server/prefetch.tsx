import "server-only";
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import { type DataTag, dehydrate, hashKey, type InfiniteData, QueryClient } from "@tanstack/react-query";
import { cache, type ReactNode } from "react";
import type { ApiQueryKey } from "#app/_client/requests/api-query.ts";
import { PrefetchedData } from "#app/_client/requests/prefetched-data.tsx";
import { loadQuery, type QueryToLoad } from "./load-query.ts";
import { getRuntime } from "./runtime.ts";

/**
 * One limit for all queries of a request, also for those that depend on others. The browser requests anything that takes
 * longer, so pages don't wait for Consul or a slow disk.
 */
const waitForDeadline = cache(async (): Promise<void> => {
  await sleep(getRuntime().pageWaitMs, null, { ref: false });
  // Counts results that arrived while the process was busy.
  await nextTurn();
});

/** Shared, because layout and page use some of the same data. */
const getRequestQueryClient = cache(() => new QueryClient());

type Props = {
  /** A promise has the queries that depend on a result of `prefetchResult`. The others don't wait for it. */
  queries: readonly (QueryToLoad | Promise<readonly QueryToLoad[]>)[];
  children: ReactNode;
};

/** Renders its children with the results of these queries, limited to what the user may see. */
export async function Prefetch({ queries, children }: Props) {
  const client = getRequestQueryClient();
  const requestedHashes = new Set<string>();
  const loadAndTrackQuery = (query: QueryToLoad) => {
    requestedHashes.add(hashKey(query.queryKey));
    return loadQuery(client, query);
  };
  const loading = queries.map(async (pendingQueries) =>
    Promise.all([await pendingQueries].flat().map(loadAndTrackQuery)),
  );
  await Promise.race([Promise.all(loading), waitForDeadline()]);
  const state = dehydrate(client, {
    shouldDehydrateQuery: ({ queryHash, state: { status } }) =>
      status === "success" && requestedHashes.has(queryHash),
  });
  return <PrefetchedData state={state}>{children}</PrefetchedData>;
}

/** The result of a query that decides which others the page needs; undefined if it takes too long. */
export async function prefetchResult<Key extends ApiQueryKey>({ queryKey }: { queryKey: Key }) {
  const client = getRequestQueryClient();
  await Promise.race([loadQuery(client, { queryKey }), waitForDeadline()]);
  return client.getQueryData(queryKey);
}

/** The same for a list with "load more": its first page. */
export async function prefetchFirstPage<Page>(
  query: QueryToLoad & { queryKey: DataTag<ApiQueryKey, InfiniteData<Page>, Error> },
) {
  const client = getRequestQueryClient();
  await Promise.race([loadQuery(client, query), waitForDeadline()]);
  return client.getQueryData<InfiniteData<Page>>(query.queryKey)?.pages[0];
}
