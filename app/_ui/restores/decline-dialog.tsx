"use client";

import { useState } from "react";
import type { ActionResult } from "#app/_client/server-actions/action-result.ts";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { ActionDialog, type DialogProps } from "../dialogs/action-dialog.tsx";
import { ReasonField, validateReason } from "./reason-field.tsx";

type Props = DialogProps & {
  /** The datacenter. */
  name: string;
  requester: string;
  onDecline: (reason: string) => Promise<ActionResult<unknown>>;
};

/** Asks the approver for the reason, which the requester reads. */
export function DeclineDialog({ name, requester, onDecline, ...common }: Props) {
  const [reason, setReason] = useState("");
  const decline = useActionAndRefresh(onDecline, common.onClose);
  return (
    <ActionDialog
      {...common}
      title={`Decline restore of ${name}`}
      act={decline}
      verb="Decline"
      failed="Could not decline the request."
      blocked={validateReason(reason)}
      onAct={() => decline.mutate(reason.trim())}
    >
      <p className="t2">
        Nothing is sent to Consul. {requester} reads your name and your reason, and can submit a new request.
        Other members of a team don't.
      </p>
      <ReasonField value={reason} onChange={setReason} />
    </ActionDialog>
  );
}
