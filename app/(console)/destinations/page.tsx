import type { Metadata } from "next";
import { redirect } from "next/navigation";
import { listParams } from "#app/_client/url/list-params.ts";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { type PageSearchProps, readSearchParams } from "#app/_server/read-url.ts";
import { approvalsQuery } from "../schedules/index.ts";
import { DestinationsView } from "./_components/destinations-view.tsx";
import { coverageQuery, destinationsQuery } from "./queries.ts";

export const metadata: Metadata = { title: "Destinations" };

export default async function DestinationsPage(props: PageSearchProps) {
  const params = Object.entries(await readSearchParams(listParams, props)).filter(
    ([, value]) => value !== null,
  );
  // Old links: the copies were on this page before they had their own.
  if (params.length > 0)
    redirect(`/destinations/copies?${new URLSearchParams(params as [string, string][])}`);
  return (
    <Prefetch queries={[coverageQuery, destinationsQuery, approvalsQuery]}>
      <DestinationsView />
    </Prefetch>
  );
}
