"use client";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import type { Destination } from "#core/backup/destinations/contract.ts";
import { confirmDestination } from "../actions.ts";

type Props = DialogProps & { destination: Destination };

/** What the user should check, by the problem found in the location. */
const checks = {
  missing:
    "Confirm only if this is the right disk or bucket, and it is meant to be empty. To use the old copies, mount their disk again instead.",
  foreign:
    "Confirm only if the other installation no longer needs this location. That installation will stop copying there.",
  shared:
    "Two destinations in one location delete each other's copies. Choose another folder or prefix, or remove the other destination first.",
  outdated:
    "Confirm only if no other instance uses this database. A test instance needs a separate location.",
  unreachable: "Copying resumes automatically when the location can be read again.",
} as const satisfies Record<NonNullable<Destination["hold"]>["reason"], string>;

/** Asks the user to confirm the location of a destination on hold. */
export function ConfirmLocationDialog({ destination, ...common }: Props) {
  const { id, hold, name, place: location } = destination;
  const confirmation = useActionAndRefresh(confirmDestination, common.onClose);
  return (
    <ActionDialog
      {...common}
      danger
      title={`Confirm the location of ${name}`}
      act={confirmation}
      verb="Use this location"
      failed="Could not confirm the location."
      onAct={() => confirmation.mutate({ id })}
    >
      <p className="mono">{location}</p>
      {hold !== null && (
        <p>
          {hold.text} {checks[hold.reason]}
        </p>
      )}
      <p>
        Snapkeep will then verify all copies in this location, and recreate missing ones if it still has their
        archives.
      </p>
    </ActionDialog>
  );
}
