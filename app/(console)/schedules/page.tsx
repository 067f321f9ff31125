import type { Metadata } from "next";
import { redirect } from "next/navigation";
import { schedulesQuery } from "#app/_client/shared-data/schedule-queries.ts";
import { textParam } from "#app/_client/url/url-params.ts";
import { Prefetch, prefetchResult } from "#app/_server/prefetch.tsx";
import { type PageSearchProps, readSearchParams } from "#app/_server/read-url.ts";
import { drillSchedulesQuery } from "#app/(console)/drills/index.ts";
import { SchedulesView } from "./_components/schedules-view.tsx";
import {
  approvalsQuery,
  hasFewDatacenters,
  keptSnapshotsQuery,
  recentRunsQuery,
  retentionOutlookQuery,
  retentionsQuery,
  storedSnapshotsQuery,
} from "./queries.ts";

export const metadata: Metadata = { title: "Schedules" };

const queries = [
  schedulesQuery,
  recentRunsQuery,
  retentionsQuery,
  storedSnapshotsQuery,
  drillSchedulesQuery,
  keptSnapshotsQuery,
  approvalsQuery,
];

export default async function SchedulesPage(props: PageSearchProps) {
  const { cursor } = await readSearchParams({ cursor: textParam }, props);
  // Old links: the runs were on this page before they had their own.
  if (cursor !== null) redirect(`/schedules/runs?${new URLSearchParams({ cursor })}`);
  const forecast = prefetchResult(schedulesQuery).then((list) =>
    hasFewDatacenters(list) ? [retentionOutlookQuery(false)] : [],
  );
  return (
    <Prefetch queries={[...queries, forecast]}>
      <SchedulesView />
    </Prefetch>
  );
}
