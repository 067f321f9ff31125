import type { Metadata } from "next";
import { alertsQuery } from "#app/_client/shared-data/alert-queries.ts";
import { listParams } from "#app/_client/url/list-params.ts";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { type PageSearchProps, readSearchParams } from "#app/_server/read-url.ts";
import { AlertHistoryView } from "../_components/history-view.tsx";
import { deliveriesQuery } from "../queries.ts";

export const metadata: Metadata = { title: "Alert history" };

export default async function AlertHistoryPage(props: PageSearchProps) {
  const { cursor } = await readSearchParams(listParams, props);
  return (
    <Prefetch queries={[alertsQuery, deliveriesQuery(cursor === null ? {} : { cursor })]}>
      <AlertHistoryView />
    </Prefetch>
  );
}
