import type { Metadata } from "next";
import { datacenterParams } from "#app/_client/url/datacenter-url.ts";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { type PageSearchProps, readSearchParams } from "#app/_server/read-url.ts";
import { getRuntime } from "#app/_server/runtime.ts";
import { approvalsQuery } from "#app/(console)/schedules/index.ts";
import { DatacenterView } from "../../_components/datacenter-view.tsx";
import { listLiveKeyQueries, loadDatacenterQueries } from "../../page-queries.ts";

export const metadata: Metadata = { title: "Datacenter" };

type Props = PageSearchProps & { params: Promise<{ cluster: string; datacenter: string }> };

export default async function DatacenterPage(props: Props) {
  const { cluster, datacenter } = await props.params;
  const dc = { clusterId: decodeURIComponent(cluster), datacenter: decodeURIComponent(datacenter) };
  const url = await readSearchParams(datacenterParams, props);
  return (
    <Prefetch queries={[approvalsQuery, loadDatacenterQueries(dc, url), listLiveKeyQueries(dc, url)]}>
      <DatacenterView key={`${cluster}/${datacenter}`} dc={dc} demo={getRuntime().demo} />
    </Prefetch>
  );
}
