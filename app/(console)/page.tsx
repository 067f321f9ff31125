import type { Metadata } from "next";
import { alertsQuery } from "#app/_client/alert-queries.ts";
import { datacentersQuery } from "#app/_client/cluster-queries.ts";
import { badCopyQuery, copiesOfQuery } from "#app/_client/copy-queries.ts";
import { schedulesQuery } from "#app/_client/schedule-queries.ts";
import { summaryQuery } from "#app/_client/snapshot-queries.ts";
import { Prefetch, prefetched } from "#app/_server/prefetch.tsx";
import { getRuntime } from "#app/_server/runtime.ts";
import { Overview } from "./_overview/overview.tsx";
import { TryIt } from "./_overview/try-it.tsx";
import { approvalsQuery } from "./schedules/index.ts";

export const metadata: Metadata = { title: "Overview" };

export default function OverviewPage() {
  const { demo } = getRuntime();
  return (
    <Prefetch queries={[alertsQuery, approvalsQuery, schedulesQuery, latestCopies(), badCopies()]}>
      <Overview />
      {demo !== null && <TryIt stopCommand={demo} />}
    </Prefetch>
  );
}

async function latestCopies() {
  const datacenters = (await prefetched(summaryQuery))?.datacenters ?? [];
  return datacenters.flatMap(({ lastGood }) => (lastGood === null ? [] : [copiesOfQuery(lastGood.id)]));
}

async function badCopies() {
  return ((await prefetched(datacentersQuery))?.datacenters ?? []).map(badCopyQuery);
}
