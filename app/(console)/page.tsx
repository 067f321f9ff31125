import type { Metadata } from "next";
import { type DatacenterUrl, datacenterParams } from "#app/_client/datacenter-url.ts";
import { latestSnapshotsQuery } from "#app/_client/snapshot-queries.ts";
import { verdictsQuery } from "#app/_client/verdict-queries.ts";
import { Prefetch, prefetched } from "#app/_server/prefetch.tsx";
import { readUrl, type Search } from "#app/_server/read-url.ts";
import { requestZone } from "#app/_server/request.ts";
import { getRuntime } from "#app/_server/runtime.ts";
import { Overview } from "./datacenters/_components/overview.tsx";
import { hasCards } from "./datacenters/_lib/has-cards.ts";
import { onlyDatacenter } from "./datacenters/_lib/only-datacenter.ts";
import { datacenterQueries } from "./datacenters/page-queries.ts";
import { cardsQuery } from "./datacenters/queries.ts";
import { approvalsQuery } from "./schedules/index.ts";

export const metadata: Metadata = { title: "Overview" };

export default async function OverviewPage(props: Search) {
  return (
    <Prefetch queries={[verdictsQuery, approvalsQuery, queriesOf(await readUrl(datacenterParams, props))]}>
      <Overview demo={getRuntime().demo} />
    </Prefetch>
  );
}

async function queriesOf(url: DatacenterUrl) {
  const list = await prefetched(verdictsQuery);
  if (list === undefined) return [];
  const dc = onlyDatacenter(list);
  if (dc !== null) return datacenterQueries(dc, url);
  return hasCards(list) ? [cardsQuery(await requestZone()), latestSnapshotsQuery] : [];
}
