"use client";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import type { DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { disableTotp } from "../actions.ts";
import { ConfirmPasswordDialog } from "./confirm-password.tsx";

type Props = DialogProps;

export function RemoveAppDialog({ opened, onClose }: Props) {
  const remove = useActionAndRefresh(disableTotp, onClose);
  return (
    <ConfirmPasswordDialog
      opened={opened}
      title="Remove authenticator app"
      danger
      act={remove}
      verb="Remove authenticator app"
      failed="Could not remove the authenticator app."
      onAct={(password) => remove.mutate({ password })}
      onClose={onClose}
    >
      <p>Your password alone is then enough to sign in. Your recovery codes stop working too.</p>
    </ConfirmPasswordDialog>
  );
}
