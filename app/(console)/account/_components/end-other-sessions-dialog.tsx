"use client";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { endOtherSessions } from "../actions.ts";

type Props = DialogProps & { others: number };

export function EndOtherSessionsDialog({ others, ...common }: Props) {
  const end = useActionAndRefresh(endOtherSessions, common.onClose);
  const words = formatCountWithNoun(others, "other session");
  return (
    <ActionDialog
      {...common}
      danger
      title={`End ${words}`}
      act={end}
      verb={`End ${words}`}
      failed="Could not end the sessions."
      onAct={() => end.mutate({})}
    >
      <p>
        Signs you out everywhere except in this browser. If someone else knows your password, change it too.
      </p>
      <p className="t2">Your API tokens keep working.</p>
    </ActionDialog>
  );
}
