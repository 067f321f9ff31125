import type { Metadata } from "next";
import { clustersQuery } from "#app/_client/cluster-queries.ts";
import { schedulesQuery } from "#app/_client/schedule-queries.ts";
import { snapshotListQuery } from "#app/_client/snapshot-queries.ts";
import { Prefetch, prefetchResult } from "#app/_server/prefetch.tsx";
import { readUrl, type Search } from "#app/_server/read-url.ts";
import { History } from "./_components/history/history.tsx";
import { filterParams, toListInput } from "./_lib/filters.ts";
import { trendsQuery } from "./queries.ts";

export const metadata: Metadata = { title: "Snapshots" };

export default async function SnapshotsPage(props: Search) {
  const filters = await readUrl(filterParams, props);
  const input = toListInput(filters, Date.now());
  const list = snapshotListQuery(input);
  const isEmpty = (await prefetchResult(list))?.total === 0;
  return (
    <Prefetch
      queries={[list, trendsQuery(input, filters.chart), ...(isEmpty ? [clustersQuery, schedulesQuery] : [])]}
    >
      <History />
    </Prefetch>
  );
}
