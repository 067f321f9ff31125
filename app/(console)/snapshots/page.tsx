import type { Metadata } from "next";
import { clustersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { schedulesQuery } from "#app/_client/shared-data/schedule-queries.ts";
import { snapshotListQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import { Prefetch, prefetchResult } from "#app/_server/prefetch.tsx";
import { type PageSearchProps, readSearchParams } from "#app/_server/read-url.ts";
import { SnapshotHistoryView } from "./_components/history/history.tsx";
import { historyFilterParams, toSnapshotListInput } from "./_lib/filters.ts";
import { trendsQuery } from "./queries.ts";

export const metadata: Metadata = { title: "Snapshots" };

export default async function SnapshotsPage(props: PageSearchProps) {
  const filters = await readSearchParams(historyFilterParams, props);
  const input = toSnapshotListInput(filters, Date.now());
  const list = snapshotListQuery(input);
  const isEmpty = (await prefetchResult(list))?.total === 0;
  return (
    <Prefetch
      queries={[list, trendsQuery(input, filters.chart), ...(isEmpty ? [clustersQuery, schedulesQuery] : [])]}
    >
      <SnapshotHistoryView />
    </Prefetch>
  );
}
