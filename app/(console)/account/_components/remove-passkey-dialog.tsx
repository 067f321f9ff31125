"use client";
import type { DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { RemoveDialog } from "#app/_ui/dialogs/remove-dialog.tsx";
import type { PasskeyView } from "#core/platform/access/contract.ts";
import { removePasskey } from "../actions.ts";

type Props = DialogProps & { passkey: PasskeyView };

export function RemovePasskeyDialog({ passkey, ...common }: Props) {
  return (
    <RemoveDialog what={passkey.name} remove={() => removePasskey({ id: passkey.id })} {...common}>
      You can no longer sign in with it. It stays on your device until you delete it there. Open sessions are
      not affected.
    </RemoveDialog>
  );
}
