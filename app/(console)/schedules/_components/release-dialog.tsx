"use client";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { releaseSnapshots } from "../actions.ts";

type Props = DialogProps & { count: number };

/** Asks whether retention may delete the snapshots that are kept although no rule keeps them. */
export function ReleaseDialog({ count, ...common }: Props) {
  const releasing = useActionAndRefresh(() => releaseSnapshots({}), common.onClose);
  return (
    <ActionDialog
      {...common}
      danger
      title={`Release ${formatCountWithNoun(count, "snapshot")}?`}
      act={releasing}
      onAct={releasing.mutate}
      verb="Release"
      failed="Could not release the snapshots."
    >
      <p>
        Retention will then delete the snapshots that no rule keeps, including their copies. Check the rules
        first, and pin the snapshots that you need: earlier pins may be missing from this database.
      </p>
      <p>Don't release them in a test instance, or if another Snapkeep instance still needs their copies.</p>
    </ActionDialog>
  );
}
