"use client";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { toastIfAwaitingApproval } from "#app/_ui/dialogs/approval-toast.ts";
import {
  draftToClusterInput,
  fetchCluster,
  toClusterDraft,
  updateCluster,
} from "#app/(console)/_cluster-settings/index.ts";
import { formatAndList } from "#core/kernel/text/format-text.ts";
import type { AddressSide, ClusterView } from "#core/platform/clusters/contract.ts";
import { describeAddressServers } from "#core/platform/clusters/names.ts";

type Props = DialogProps & { cluster: ClusterView; side: AddressSide };

/** Saves a cluster with only the addresses of one side, and keeps its other settings. */
export function ChooseSideDialog({ cluster, side, ...common }: Props) {
  const { addresses } = side;
  const save = useActionAndRefresh(
    async () =>
      updateCluster({
        ...draftToClusterInput(toClusterDraft(await fetchCluster(cluster))),
        addresses,
        id: cluster.id,
      }),
    (output) => {
      toastIfAwaitingApproval(output);
      common.onClose();
    },
  );
  const removed = cluster.addresses.filter((address) => !addresses.includes(address));
  return (
    <ActionDialog
      {...common}
      danger
      title={`Choose the addresses of ${cluster.name}`}
      act={save}
      verb="Save addresses"
      failed="Could not save the addresses."
      onAct={save.mutate}
    >
      <p>
        Snapshots and restores will use {formatAndList(addresses)}, with {describeAddressServers(side)}.
      </p>
      <p>
        Snapkeep removes {formatAndList(removed)} from its settings. Consul and existing snapshots don't
        change.
      </p>
    </ActionDialog>
  );
}
