"use client";

import { useState } from "react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { ActionDialog } from "#app/_ui/dialogs/action-dialog.tsx";
import { ReasonField, validateReason } from "#app/_ui/restores/reason-field.tsx";
import { showToast } from "#app/_ui/status/toast.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { DatacenterAction } from "#core/monitoring/datacenters/contract.ts";
import { markIntended } from "../actions.ts";

type Props = {
  action: Extract<DatacenterAction, { kind: "intended" }>;
  dc: Datacenter;
  opened: boolean;
  onClose: () => void;
};

/** Ends the warning about records that were removed on purpose. */
export function IntendedDeletionDialog({ action: { id, count, what }, dc, ...common }: Props) {
  const [reason, setReason] = useState("");
  const mark = useActionAndRefresh(markIntended, ({ waiting }) => {
    common.onClose();
    if (waiting) showToast({ tone: "warn", title: "Someone else must approve this first." });
  });
  return (
    <ActionDialog
      {...common}
      title={`Mark this deletion in ${formatDatacenterLabel(dc)} as intended`}
      act={mark}
      verb="Mark as intended"
      failed="Could not mark the loss as intended."
      blocked={validateReason(reason)}
      onAct={() => mark.mutate({ id, reason: reason.trim(), ...(count === null ? {} : { count }) })}
    >
      <p className="t2">
        Confirm that the deletion of {what} was intended, and that any values written since are right.
        Snapkeep then stops alerting on it. Nothing changes in Consul. The last snapshot with these records is
        kept for up to 30 more days.
      </p>
      <ReasonField value={reason} onChange={setReason} />
    </ActionDialog>
  );
}
