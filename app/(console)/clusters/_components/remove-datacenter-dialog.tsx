"use client";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import type { DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { RemoveDialog } from "#app/_ui/dialogs/remove-dialog.tsx";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { removeDatacenter } from "../actions.ts";

type Props = DialogProps & { cluster: ClusterView; datacenter: string };

/** For a datacenter that was permanently shut down. Until it is removed, it counts as an outage. */
export function RemoveDatacenterDialog({ cluster, datacenter, ...common }: Props) {
  const dc = { clusterId: cluster.id, datacenter };
  return (
    <RemoveDialog
      what={`datacenter ${formatDatacenterLabel(dc)}`}
      remove={() => removeDatacenter(dc)}
      {...common}
    >
      Consul no longer lists this datacenter. Removing it stops its scheduled snapshots and alerts until
      Consul lists it again. Existing snapshots are kept and can still be downloaded.
    </RemoveDialog>
  );
}
