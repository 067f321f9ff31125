import type { Metadata } from "next";
import { redirect } from "next/navigation";
import { alertsQuery } from "#app/_client/shared-data/alert-queries.ts";
import { listParams } from "#app/_client/url/list-params.ts";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { type PageSearchProps, readSearchParams } from "#app/_server/read-url.ts";
import { approvalsQuery } from "../schedules/index.ts";
import { AlertsView } from "./_components/alerts-view.tsx";
import { channelsQuery, silencesQuery } from "./queries.ts";

export const metadata: Metadata = { title: "Alerts" };

export default async function AlertsPage(props: PageSearchProps) {
  const { cursor } = await readSearchParams(listParams, props);
  // Old links: the notifications were on this page before they had their own.
  if (cursor !== null) redirect(`/alerts/history?${new URLSearchParams({ cursor })}`);
  return (
    <Prefetch queries={[alertsQuery, channelsQuery, approvalsQuery, silencesQuery]}>
      <AlertsView />
    </Prefetch>
  );
}
