"use client";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import type { Destination } from "#core/backup/destinations/contract.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { copyOlder } from "../actions.ts";

type Props = DialogProps & { destination: Destination };

/** A new destination gets the latest snapshot and all new ones. This dialog offers to copy the older ones, too. */
export function CopyOlderDialog({ destination: { id, name, older, rules }, ...common }: Props) {
  const copying = useActionAndRefresh(() => copyOlder({ id }), common.onClose);
  return (
    <ActionDialog
      {...common}
      title={`Copy the ${formatCountWithNoun(older, "existing snapshot")}?`}
      act={copying}
      onAct={copying.mutate}
      verb={`Copy ${formatCountWithNoun(older, "snapshot")}`}
      failed="Could not copy the snapshots."
    >
      <p>
        New snapshots are copied to {name} automatically. Older snapshots are only copied on request.
        {rules !== null && " Snapshots that its retention rules wouldn't keep are skipped."}
      </p>
    </ActionDialog>
  );
}
