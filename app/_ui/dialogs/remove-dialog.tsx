"use client";
import type { ReactNode } from "react";
import type { ActionResult } from "#app/_client/server-actions/action-result.ts";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { ActionDialog, type DialogProps } from "./action-dialog.tsx";
import { toastIfAwaitingApproval } from "./approval-toast.ts";

type Props = DialogProps & {
  /** "the schedule of dc1", for the title and the button. */
  what: string;
  remove: () => Promise<ActionResult<unknown>>;
  /** Opens another page after the removal. If unset, only the dialog closes. */
  onRemoved?: () => void;
  /** Explains the consequences. */
  children: ReactNode;
  /** Stands below that paragraph. */
  details?: ReactNode;
  /** The reason why the button is disabled. */
  blocked?: string | null;
};

/** Asks before removing a setting. */
export function RemoveDialog({ what, remove, onRemoved, children, details, ...common }: Props) {
  const removal = useActionAndRefresh(remove, (output) =>
    toastIfAwaitingApproval(output) ? common.onClose() : (onRemoved ?? common.onClose)(),
  );
  return (
    <ActionDialog
      {...common}
      danger
      title={`Remove ${what}`}
      act={removal}
      verb={`Remove ${what}`}
      failed={`Could not remove ${what}.`}
      onAct={removal.mutate}
    >
      <p>{children}</p>
      {details}
    </ActionDialog>
  );
}
