"use client";
import { useAction } from "#app/_client/use-action.ts";
import { ActionDialog } from "#app/_ui/dialogs/action-dialog.tsx";
import { countOf } from "#core/kernel/words.ts";
import { releaseSnapshots } from "../actions.ts";

type Props = { count: number; opened: boolean; onClose: () => void };

/** Asks whether the rules may delete the snapshots that are kept beyond them. */
export function ReleaseDialog({ count, ...common }: Props) {
  const releasing = useAction(() => releaseSnapshots({}), common.onClose);
  return (
    <ActionDialog
      {...common}
      danger
      title={`Release ${countOf(count, "snapshot")}?`}
      act={releasing}
      onAct={releasing.mutate}
      verb="Release"
      failed="Could not release them."
    >
      <p>
        Retention then deletes those that no rule keeps, here and in the destinations. Check the rules first,
        and pin what you need: this database may lack earlier pins.
      </p>
      <p>Don't release them in a test instance, or if another Snapkeep still needs their copies.</p>
    </ActionDialog>
  );
}
