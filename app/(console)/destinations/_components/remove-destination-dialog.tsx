"use client";
import { RemoveDialog } from "#app/_ui/dialogs/remove-dialog.tsx";
import type { Destination } from "#core/backup/destinations/contract.ts";
import { removeDestination } from "../actions.ts";

type Props = { destination: Destination; opened: boolean; onClose: () => void };

export function RemoveDestinationDialog({ destination, ...common }: Props) {
  return (
    <RemoveDialog
      what={destination.name}
      remove={() => removeDestination({ id: destination.id })}
      {...common}
    >
      Snapkeep stops copying to this destination and removes it from the list. Existing copies are not
      deleted, but Snapkeep can no longer bring back a deleted snapshot from them.
      {destination.isSealed && (
        <b className="med">
          {" "}
          They are encrypted, so you will need this destination's recovery kit to read them.
        </b>
      )}
    </RemoveDialog>
  );
}
