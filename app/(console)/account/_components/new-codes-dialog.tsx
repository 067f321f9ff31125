"use client";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import type { DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { newRecoveryCodes } from "../actions.ts";
import { ConfirmPasswordDialog } from "./confirm-password.tsx";
import { RecoveryCodes } from "./recovery-codes.tsx";

type Props = DialogProps & { name: string };

export function NewCodesDialog({ name, opened, onClose }: Props) {
  const make = useActionAndRefresh(newRecoveryCodes);
  return (
    <ConfirmPasswordDialog
      opened={opened}
      title="New recovery codes"
      act={make}
      verb="Generate new codes"
      failed="Could not generate new codes."
      onAct={(password) => make.mutate({ password })}
      onClose={onClose}
      result={make.data && <RecoveryCodes codes={make.data.recoveryCodes} name={name} onClose={onClose} />}
    >
      <p>Your current codes stop working. You'll get ten new codes in the next step.</p>
    </ConfirmPasswordDialog>
  );
}
