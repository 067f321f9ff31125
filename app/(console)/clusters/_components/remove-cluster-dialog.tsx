"use client";
import type { DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { RemoveDialog } from "#app/_ui/dialogs/remove-dialog.tsx";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { removeCluster } from "../actions.ts";

type Props = DialogProps & { cluster: ClusterView };

export function RemoveClusterDialog({ cluster, ...common }: Props) {
  return (
    <RemoveDialog what={cluster.name} remove={() => removeCluster({ id: cluster.id })} {...common}>
      Deletes {describeRemovedSettings(cluster)} from Snapkeep and stops backing it up. Nothing changes in
      Consul. Existing snapshots are kept and can still be downloaded.
    </RemoveDialog>
  );
}

function describeRemovedSettings(cluster: ClusterView): string {
  if (cluster.hasToken && cluster.hasClientKey) return "its addresses, token and client key";
  if (cluster.hasToken) return "its addresses and token";
  return cluster.hasClientKey ? "its addresses and client key" : "its addresses";
}
