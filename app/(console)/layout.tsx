import { QueryClient } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { type CoverageByPermission, ViewerProvider } from "#app/_client/session/viewer.tsx";
import { clustersQuery, datacentersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import type { KnownClusters } from "#app/_client/shared-data/datacenter-label.ts";
import { newestRestoresQuery } from "#app/_client/shared-data/restore-queries.ts";
import { snapshotStatusQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import { worstStatusesQuery } from "#app/_client/shared-data/status-queries.ts";
import { loadQuery } from "#app/_server/load-query.ts";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { fullVersion } from "#app/_server/release.ts";
import { readRequestNonce, readRequestTimeZone, readRequestUrl } from "#app/_server/request.ts";
import { requireViewer } from "#app/_server/session.ts";
import { EarlyInputScript } from "#app/early-input-script.tsx";
import { Providers } from "#app/providers.tsx";
import { hasOnlyFolders } from "#core/kernel/operations/permission.ts";
import {
  computeReach,
  foldersPath,
  formatNeededRoles,
  permissionsOfRole,
  type Viewer,
} from "#core/platform/access/contract.ts";
import { MemberShell, Shell } from "./_shell/shell.tsx";
import { VersionProvider } from "./_shell/version.tsx";
import { accountQuery } from "./account/index.ts";

/** Every page of the console: requires a signed-in user and provides their permissions and the navigation. */
export default async function ConsoleLayout({ children }: { children: ReactNode }) {
  const viewer = await requireViewer();
  // The sidebar of that page is rendered before it.
  const folderQueries = (await readRequestUrl()).pathname === foldersPath ? [accountQuery] : [];
  const nonce = await readRequestNonce();
  return (
    <Providers nonce={nonce} nowMs={Date.now()} timeZone={await readRequestTimeZone()}>
      <EarlyInputScript nonce={nonce} />
      <ViewerProvider viewer={viewer} rights={buildViewerPermissions(viewer)}>
        <VersionProvider version={fullVersion}>
          {hasOnlyFolders(viewer) ? (
            <Prefetch queries={[accountQuery]}>
              <MemberShell>{children}</MemberShell>
            </Prefetch>
          ) : (
            <Prefetch
              queries={[
                datacentersQuery,
                worstStatusesQuery,
                snapshotStatusQuery,
                newestRestoresQuery,
                ...folderQueries,
              ]}
            >
              <Shell {...(await loadClusters())}>{children}</Shell>
            </Prefetch>
          )}
        </VersionProvider>
      </ViewerProvider>
    </Providers>
  );
}

/**
 * Labels need the clusters before the first render, or a button would say `dc1` for `production/dc1`. The list of
 * datacenters can come later, because it waits for Consul. This one only needs the database.
 */
async function loadClusters(): Promise<KnownClusters> {
  const client = new QueryClient();
  await loadQuery(client, clustersQuery);
  const {
    clusters = [],
    hasOthers = false,
    removed = [],
  } = client.getQueryData(clustersQuery.queryKey) ?? {};
  const toClusterIdAndName = ({ id, name }: { id: string; name: string }) => ({
    clusterId: id,
    clusterName: name,
  });
  return { clusters: clusters.map(toClusterIdAndName), hasOthers, removed: removed.map(toClusterIdAndName) };
}

/** The administrator has every permission, so that list is complete. */
function buildViewerPermissions(viewer: Viewer): CoverageByPermission {
  return Object.fromEntries(
    permissionsOfRole.administrator.map((permission) => {
      const reach = computeReach(viewer, permission);
      return [permission, { reach, reason: `Requires the ${formatNeededRoles(permission)} role` }];
    }),
  );
}
