"use client";
import { RemoveDialog } from "#app/_ui/dialogs/remove-dialog.tsx";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { removeDatacenter } from "../actions.ts";

type Props = { cluster: ClusterView; datacenter: string; opened: boolean; onClose: () => void };

/** For a datacenter that was permanently shut down. Until it is removed, it counts as an outage. */
export function RemoveDatacenterDialog({ cluster, datacenter, ...common }: Props) {
  return (
    <RemoveDialog
      what={`datacenter ${datacenter}`}
      remove={() => removeDatacenter({ clusterId: cluster.id, datacenter })}
      {...common}
    >
      Consul doesn't list {datacenter}. Snapkeep stops its scheduled snapshots and its alerts. If Consul lists
      it again, it comes back. Existing snapshots are kept and can still be downloaded.
    </RemoveDialog>
  );
}
