import type { Metadata } from "next";
import { alertsQuery } from "#app/_client/alert-queries.ts";
import { clustersQuery } from "#app/_client/cluster-queries.ts";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { approvalsQuery } from "../schedules/index.ts";
import { ClustersView } from "./_components/clusters-view.tsx";

export const metadata: Metadata = { title: "Clusters" };

export default function ClustersPage() {
  return (
    <Prefetch queries={[clustersQuery, approvalsQuery, alertsQuery]}>
      <ClustersView />
    </Prefetch>
  );
}
