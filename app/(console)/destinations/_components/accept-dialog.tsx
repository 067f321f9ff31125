"use client";
import { useAction } from "#app/_client/use-action.ts";
import { ActionDialog } from "#app/_ui/dialogs/action-dialog.tsx";
import { formatCount } from "#app/_ui/text/format.ts";
import type { Destination } from "#core/backup/destinations/contract.ts";
import { acceptSnapshots } from "../actions.ts";

type Props = { destination: Destination; opened: boolean; onClose: () => void };

/** Asks whether the rules may count and delete the snapshots that were found in a destination. */
export function AcceptDialog({ destination: { id, name, unaccepted }, ...common }: Props) {
  const accepting = useAction(() => acceptSnapshots({ id }), common.onClose);
  return (
    <ActionDialog
      {...common}
      danger
      title={`Accept ${formatCount(unaccepted, "snapshot")} found in ${name}?`}
      act={accepting}
      onAct={accepting.mutate}
      verb={`Accept ${formatCount(unaccepted, "snapshot")}`}
      failed="Could not accept them."
    >
      <p>
        A Snapkeep wrote these copies, but this database didn't know them. They are in the history now, and
        you can restore them without accepting them.
      </p>
      <p>
        Once you accept them, retention counts them and deletes those that no rule keeps. Pin the ones that
        you need first. Don't accept them if another Snapkeep still uses them.
      </p>
    </ActionDialog>
  );
}
