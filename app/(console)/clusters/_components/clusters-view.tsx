"use client";
import { Button } from "@mantine/core";
import { IconPlus } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { clustersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { textParam } from "#app/_client/url/url-params.ts";
import { useUrlState } from "#app/_client/url/use-url-state.ts";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useReturnFocus } from "#app/_ui/dialogs/use-return-focus.ts";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { Tip } from "#app/_ui/popups/tip.tsx";
import { Empty } from "#app/_ui/status/empty.tsx";
import { ErrorPanel } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { everywhere } from "#core/kernel/operations/scope.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { PendingApprovals } from "../../schedules/index.ts";
import { AddressNotes } from "./address-notes.tsx";
import type { ClusterDialogRequest } from "./cluster-menu.tsx";
import { ClusterTable } from "./cluster-table.tsx";
import { WatchedFolderNotes } from "./watched-folder-notes.tsx";

const AddClusterDialog = lazyDialog(() => import("./add-cluster-dialog.tsx"), "AddClusterDialog");
const ClusterDialog = lazyDialog(() => import("./cluster-dialog.tsx"), "ClusterDialog");
const RemoveClusterDialog = lazyDialog(() => import("./remove-cluster-dialog.tsx"), "RemoveClusterDialog");
const RemoveDatacenterDialog = lazyDialog(
  () => import("./remove-datacenter-dialog.tsx"),
  "RemoveDatacenterDialog",
);
const ConnectionTestDialog = lazyDialog(() => import("./test-dialog.tsx"), "ConnectionTestDialog");

type Open = { act: "add"; cluster: null } | ClusterDialogRequest;
/** The last opened dialog, which stays rendered while it fades out. */
type Shown = { open: Open; opened: boolean; times: number };

/** All clusters and their connections. */
export function ClustersView() {
  const clusters = useQuery(clustersQuery);
  const [lastDialog, setShown] = useState<Shown | null>(null);
  const openClusterDialog = (open: Open) =>
    setShown((previous) => ({ open, opened: true, times: (previous?.times ?? 0) + 1 }));
  useReturnFocus(lastDialog?.opened ?? false);
  const close = () => setShown((previous) => (previous === null ? null : { ...previous, opened: false }));
  const add = <AddButton onAdd={() => openClusterDialog({ act: "add", cluster: null })} />;
  const rows = clusters.data?.clusters;
  useEditClusterFromUrl(rows, (cluster) => openClusterDialog({ act: "edit", cluster }));
  return (
    <>
      <PageHead
        title="Clusters"
        sub={
          rows === undefined
            ? undefined
            : rows.length === 0
              ? "none yet"
              : formatCountWithNoun(rows.length, "cluster")
        }
        actions={rows?.length === 0 ? undefined : add}
      />
      <PendingApprovals />
      <AddressNotes />
      {rows?.map(({ id, name, watchedFolders }) => (
        <WatchedFolderNotes key={id} clusterId={id} clusterName={name} folders={watchedFolders.join("\n")} />
      ))}
      {clusters.error !== null && rows === undefined && (
        <ErrorPanel title="Could not load clusters" error={clusters.error} onRetry={clusters.refetch} />
      )}
      {(rows !== undefined || clusters.error === null) && (
        <Panel aria-busy={clusters.isPending}>
          {rows === undefined && <SkeletonList rows={3} height={42} />}
          {rows?.length === 0 && (
            <Empty title="No clusters yet" actions={add}>
              Connect a Consul cluster to take snapshots. You need its address and, if ACLs are enabled, a
              management token.
            </Empty>
          )}
          {rows !== undefined && rows.length > 0 && (
            <ClusterTable clusters={rows} onAct={openClusterDialog} />
          )}
        </Panel>
      )}

      {lastDialog !== null && <OpenDialog key={lastDialog.times} shown={lastDialog} onClose={close} />}
    </>
  );
}

/** Can get the focus while disabled, to show the reason. */
function AddButton({ onAdd }: { onAdd: () => void }) {
  const can = useCan("cluster.manage", everywhere);
  const button = (
    <Button
      variant="primary"
      leftSection={<IconPlus aria-hidden />}
      data-disabled={!can.allowed || undefined}
      aria-disabled={!can.allowed}
      onClick={() => can.allowed && onAdd()}
    >
      Add cluster…
      {!can.allowed && <span className="sr-only">, disabled: {can.reason}</span>}
    </Button>
  );
  return can.allowed ? button : <Tip text={can.reason}>{button}</Tip>;
}

/** Mounted again for every opening, so that no input or secret stays after it closes. */
function OpenDialog({ shown: { open, opened }, onClose }: { shown: Shown; onClose: () => void }) {
  const common = { opened, onClose };
  switch (open.act) {
    case "add":
      return <AddClusterDialog {...common} />;
    case "edit":
      return <ClusterDialog saved={open.cluster} {...common} />;
    case "remove":
      return <RemoveClusterDialog cluster={open.cluster} {...common} />;
    case "removeDatacenter":
      return <RemoveDatacenterDialog cluster={open.cluster} datacenter={open.datacenter} {...common} />;
    case "test":
      return <ConnectionTestDialog cluster={open.cluster} {...common} />;
    default:
      return open satisfies never;
  }
}

const params = { edit: textParam };

/** Opens the form of the cluster in `?edit=`, and removes the parameter, so that reloading doesn't open it again. */
function useEditClusterFromUrl<Cluster extends { id: string }>(
  clusters: readonly Cluster[] | undefined,
  onEdit: (cluster: Cluster) => void,
): void {
  const [{ edit }, setUrl] = useUrlState(params);
  useEffect(() => {
    const cluster = clusters?.find(({ id }) => id === edit);
    if (cluster === undefined) return;
    setUrl({ edit: null });
    onEdit(cluster);
  });
}
