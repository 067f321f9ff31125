"use client";

import { IconGitCompare } from "@tabler/icons-react";
import { lazy } from "react";
import { formatDatacenterLabel } from "#app/_client/datacenter-label.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import type { RestoreDetail } from "#core/restore/full/contract.ts";
import { checkAgain } from "../actions.ts";

const TokenActionDialog = lazy(() =>
  import("./token-action-dialog.tsx").then((module) => ({ default: module.TokenActionDialog })),
);

/** Checks an unknown outcome again. The datacenter only has to respond once. */
export function CheckAgain({ row, isSuggested = true }: { row: RestoreDetail; isSuggested?: boolean }) {
  const dialog = useDialog<string>();
  if (!row.canCheckAgain) return null;
  return (
    <>
      <GuardedButton
        permission="restore.run"
        scopes={[row]}
        {...(isSuggested && { variant: "primary" })}
        leftSection={<IconGitCompare aria-hidden />}
        onClick={() => dialog.open(row.id)}
      >
        Compare again…
      </GuardedButton>
      <DialogSlot dialog={dialog}>
        {(common, id) => (
          <TokenActionDialog
            id={id}
            act={checkAgain}
            savesFor={row.clusterId}
            title={`Compare current data in ${formatDatacenterLabel(row)}`}
            verb="Compare"
            failed="Could not compare the data."
            {...common}
          >
            Snapkeep takes a new snapshot of {formatDatacenterLabel(row)} and compares it with the restored
            snapshot
            {row.safetySnapshot === null ? "" : " and the safety snapshot"}. This doesn't change any data.
          </TokenActionDialog>
        )}
      </DialogSlot>
    </>
  );
}
