import type { Metadata } from "next";
import { redirect } from "next/navigation";
import { clustersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { snapshotDetailQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import { datacenterPageQuery } from "#app/_client/shared-data/status-queries.ts";
import { Prefetch, prefetchResult } from "#app/_server/prefetch.tsx";
import { type PageSearchProps, readSearchParams } from "#app/_server/read-url.ts";
import { drillListQuery } from "#app/(console)/drills/index.ts";
import { ChooseSnapshot } from "../_components/review/choose-snapshot.tsx";
import { NewRestore } from "../_components/review/new-restore.tsx";
import { newRestoreParams } from "../_lib/url.ts";
import { preflightQuery } from "../queries.ts";

export const metadata: Metadata = { title: "New restore" };

export default async function NewRestorePage(props: PageSearchProps) {
  const { snapshot, preflight, cluster, datacenter, servers } = await readSearchParams(
    newRestoreParams,
    props,
  );
  if (snapshot === null && preflight === null)
    return renderSnapshotChoice(cluster, datacenter, servers === "new");
  const restoreId = preflight && (await prefetchResult(preflightQuery(preflight)))?.restoreId;
  if (restoreId) redirect(`/restores/${restoreId}`);
  const queries = [
    clustersQuery,
    ...(snapshot === null
      ? []
      : [
          snapshotDetailQuery(snapshot),
          drillListQuery({ snapshotId: snapshot, limit: 1 }),
          loadSourceQueries(snapshot),
        ]),
    ...(preflight === null ? [] : [preflightQuery(preflight)]),
  ];
  return (
    <Prefetch queries={queries}>
      <NewRestore />
    </Prefetch>
  );
}

function renderSnapshotChoice(clusterId: string | null, datacenter: string | null, hasNewServers: boolean) {
  // A restore starts on the page of its datacenter, where the snapshot is picked.
  if (clusterId === null || datacenter === null) redirect("/");
  const dc = { clusterId, datacenter };
  return (
    <Prefetch queries={[datacenterPageQuery(dc)]}>
      <ChooseSnapshot dc={dc} hasNewServers={hasNewServers} />
    </Prefetch>
  );
}

/** The page of the snapshot's datacenter says which snapshot Snapkeep would restore. */
async function loadSourceQueries(snapshotId: string) {
  const { clusterId, datacenter } = (await prefetchResult(snapshotDetailQuery(snapshotId))) ?? {};
  return clusterId && datacenter ? [datacenterPageQuery({ clusterId, datacenter })] : [];
}
