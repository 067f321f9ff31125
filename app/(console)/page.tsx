import type { Metadata } from "next";
import { latestSnapshotsQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import { datacenterStatusesQuery } from "#app/_client/shared-data/status-queries.ts";
import { type DatacenterUrl, datacenterParams } from "#app/_client/url/datacenter-url.ts";
import { Prefetch, prefetchResult } from "#app/_server/prefetch.tsx";
import { type PageSearchProps, readSearchParams } from "#app/_server/read-url.ts";
import { readRequestTimeZone } from "#app/_server/request.ts";
import { getRuntime } from "#app/_server/runtime.ts";
import { Overview } from "./datacenters/_components/overview.tsx";
import { findSoleDatacenter } from "./datacenters/_lib/only-datacenter.ts";
import { fitsOverviewCards } from "./datacenters/_lib/overview-cards.ts";
import { loadDatacenterQueries } from "./datacenters/page-queries.ts";
import { datacenterCardsQuery } from "./datacenters/queries.ts";
import { approvalsQuery } from "./schedules/index.ts";

export const metadata: Metadata = { title: "Overview" };

export default async function OverviewPage(props: PageSearchProps) {
  return (
    <Prefetch
      queries={[
        datacenterStatusesQuery,
        approvalsQuery,
        loadPageQueries(await readSearchParams(datacenterParams, props)),
      ]}
    >
      <Overview demo={getRuntime().demo} />
    </Prefetch>
  );
}

async function loadPageQueries(url: DatacenterUrl) {
  const list = await prefetchResult(datacenterStatusesQuery);
  if (list === undefined) return [];
  const dc = findSoleDatacenter(list);
  if (dc !== null) return loadDatacenterQueries(dc, url);
  return fitsOverviewCards(list)
    ? [datacenterCardsQuery(await readRequestTimeZone()), latestSnapshotsQuery]
    : [];
}
