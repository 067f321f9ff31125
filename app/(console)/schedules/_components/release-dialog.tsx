"use client";
import { useAction } from "#app/_client/use-action.ts";
import { ActionDialog } from "#app/_ui/dialogs/action-dialog.tsx";
import { formatCount } from "#app/_ui/text/format.ts";
import type { OldDatabaseView } from "#core/backup/retention/contract.ts";
import { releaseSnapshots } from "../actions.ts";

type Props = { old: OldDatabaseView; opened: boolean; onClose: () => void };

/** Asks whether the rules may delete the snapshots that an outdated database keeps. */
export function ReleaseDialog({ old, ...common }: Props) {
  const releasing = useAction(() => releaseSnapshots({}), common.onClose);
  return (
    <ActionDialog
      {...common}
      danger
      title={`Release ${formatCount(old.snapshots, "earlier snapshot")}?`}
      act={releasing}
      onAct={releasing.mutate}
      verb="Release"
      failed="Could not release them."
    >
      <p>
        Retention then deletes those that no rule keeps, here and in the destinations. Check the rules first,
        and pin again what was pinned after this database was saved.
      </p>
      <p>Don't release them in a test instance. It would delete copies that production needs.</p>
    </ActionDialog>
  );
}
