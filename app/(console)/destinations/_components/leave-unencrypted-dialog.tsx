"use client";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import type { Destination } from "#core/backup/destinations/contract.ts";
import { saveDestination } from "../actions.ts";

type Props = DialogProps & { destination: Destination };

/** Records the decision against encryption. */
export function LeaveUnencryptedDialog({ destination: { id, name, place: location }, ...common }: Props) {
  const save = useActionAndRefresh(saveDestination, common.onClose);
  return (
    <ActionDialog
      {...common}
      danger
      title={`Leave ${name} unencrypted`}
      act={save}
      verb="Leave unencrypted"
      failed="Could not save the destination."
      onAct={() => save.mutate({ id, encryption: "none" })}
    >
      <p className="mono">{location}</p>
      <p>
        Anyone who can read this location can read all of Consul's data in the copies, including its
        management tokens. You can still encrypt the destination later.
      </p>
    </ActionDialog>
  );
}
