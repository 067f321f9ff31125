"use client";

import { useState } from "react";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { useAction } from "#app/_client/use-action.ts";
import { ActionDialog } from "#app/_ui/dialogs/action-dialog.tsx";
import { missingReason, ReasonField } from "#app/_ui/restores/reason-field.tsx";
import type { RestoreDetail } from "#core/restore/full/contract.ts";
import { declineRestore } from "../actions.ts";

type Props = { row: RestoreDetail; opened: boolean; onClose: () => void };

/** Asks the approver for the reason, which the requester reads. */
export function DeclineDialog({ row, ...common }: Props) {
  const [reason, setReason] = useState("");
  const decline = useAction(declineRestore, common.onClose);
  return (
    <ActionDialog
      {...common}
      title={`Decline restore of ${datacenterLabel(row)}`}
      act={decline}
      verb="Decline"
      failed="Could not decline the request."
      blocked={missingReason(reason)}
      onAct={() => decline.mutate({ id: row.id, reason: reason.trim() })}
    >
      <p className="t2">Nothing is sent to Consul. {row.byName} can submit a new request.</p>
      <ReasonField value={reason} onChange={setReason} />
    </ActionDialog>
  );
}
