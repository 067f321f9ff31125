import type { Metadata } from "next";
import { alertsQuery } from "#app/_client/shared-data/alert-queries.ts";
import { clustersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { Prefetch, prefetchResult } from "#app/_server/prefetch.tsx";
import { approvalsQuery } from "../schedules/index.ts";
import { ClustersView } from "./_components/clusters-view.tsx";
import { folderCheckQuery } from "./queries.ts";

export const metadata: Metadata = { title: "Clusters" };

async function loadFolderCheckQueries() {
  const clusters = (await prefetchResult(clustersQuery))?.clusters ?? [];
  return clusters
    .filter(({ watchedFolders }) => watchedFolders.length > 0)
    .map(({ id, watchedFolders }) => folderCheckQuery(id, watchedFolders.join("\n")));
}

export default function ClustersPage() {
  return (
    <Prefetch queries={[clustersQuery, approvalsQuery, alertsQuery, loadFolderCheckQueries()]}>
      <ClustersView />
    </Prefetch>
  );
}
