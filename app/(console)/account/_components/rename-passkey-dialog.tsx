"use client";
import { TextInput } from "@mantine/core";
import { useState } from "react";
import { pickFieldErrors } from "#app/_client/forms/field-errors.ts";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import type { PasskeyView } from "#core/platform/access/contract.ts";
import { renamePasskey } from "../actions.ts";

type Props = DialogProps & { passkey: PasskeyView };

export function RenamePasskeyDialog({ passkey, ...common }: Props) {
  const [name, setName] = useState(passkey.name);
  const rename = useActionAndRefresh(renamePasskey, common.onClose);
  return (
    <ActionDialog
      {...common}
      title={`Rename ${passkey.name}`}
      act={rename}
      verb="Rename"
      failed="Could not rename the passkey."
      fields={["name"]}
      onAct={() => rename.mutate({ id: passkey.id, name })}
    >
      <TextInput
        label="Name"
        value={name}
        error={pickFieldErrors(rename.error, ["name"]).name}
        required
        maxLength={60}
        autoComplete="off"
        onChange={(event) => setName(event.currentTarget.value)}
      />
    </ActionDialog>
  );
}
