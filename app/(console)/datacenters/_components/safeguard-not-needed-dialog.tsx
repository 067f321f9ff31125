"use client";

import { useState } from "react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { ReasonField } from "#app/_ui/restores/reason-field.tsx";
import type { DatacenterStatusRow, Safeguard } from "#core/monitoring/datacenters/contract.ts";
import { safeguardLabels } from "#core/monitoring/protection/names.ts";
import { markNotNeeded } from "../actions.ts";

type Props = DialogProps & { fact: Safeguard; row: DatacenterStatusRow };

export function SafeguardNotNeededDialog({ fact, row: { clusterId, clusterName }, ...common }: Props) {
  const [reason, setReason] = useState("");
  const mark = useActionAndRefresh(markNotNeeded, common.onClose);
  return (
    <ActionDialog
      {...common}
      title={`Mark “${safeguardLabels[fact.name]}” as not needed for cluster ${clusterName}`}
      act={mark}
      verb="Mark as not needed"
      failed="Could not mark it as not needed."
      onAct={() => mark.mutate({ clusterId, fact: fact.name, reason })}
    >
      <p className="t2">
        Datacenters in cluster {clusterName} will count as protected without this safeguard. Use this for a
        test cluster, or if another tool covers it. Alerts aren't affected.
      </p>
      <ReasonField value={reason} onChange={setReason} />
    </ActionDialog>
  );
}
