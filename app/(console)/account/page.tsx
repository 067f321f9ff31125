import type { Metadata } from "next";
import { clustersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { requireViewer } from "#app/_server/session.ts";
import { hasOnlyFolders } from "#core/kernel/operations/permission.ts";
import { AccountPageView } from "./_components/account-view.tsx";
import { accountQuery, passkeysQuery, sessionsQuery } from "./queries.ts";

export const metadata: Metadata = { title: "Your account" };

export default async function AccountPage() {
  const clusterQueries = hasOnlyFolders(await requireViewer()) ? [] : [clustersQuery];
  return (
    <Prefetch queries={[...clusterQueries, accountQuery, passkeysQuery, sessionsQuery]}>
      <AccountPageView />
    </Prefetch>
  );
}
