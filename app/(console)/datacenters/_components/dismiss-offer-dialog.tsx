"use client";

import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { dismissOffer } from "../actions.ts";

type Props = DialogProps & { snapshotId: string; isKept: boolean; dc: Datacenter };

/** Ends the offer of a snapshot with lost writes. */
export function DismissOfferDialog({ snapshotId, isKept, dc, ...common }: Props) {
  const dismiss = useActionAndRefresh(dismissOffer, common.onClose);
  return (
    <ActionDialog
      {...common}
      title="Dismiss the offer"
      act={dismiss}
      verb="Dismiss"
      failed="Could not dismiss the offer."
      onAct={() => dismiss.mutate({ clusterId: dc.clusterId, datacenter: dc.datacenter, snapshotId })}
    >
      <p className="t2">
        Review the lost writes first. Confirm that {formatDatacenterLabel(dc)} needs nothing more from the
        snapshot, and that no revoked ACL token has come back. Snapkeep then stops offering it, and{" "}
        <strong>retention can delete the snapshot</strong>
        {isKept && " once the offer is 30 days old"}. To keep it, pin it first. Nothing changes in Consul.
      </p>
    </ActionDialog>
  );
}
