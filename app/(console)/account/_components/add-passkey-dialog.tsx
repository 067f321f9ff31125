"use client";
import { TextInput } from "@mantine/core";
import { useState } from "react";
import { pickFieldErrors } from "#app/_client/forms/field-errors.ts";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import type { DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { createPasskeyInBrowser } from "../_lib/register-passkey.ts";
import { describeUserAgent } from "../_lib/user-agent-text.ts";
import { beginPasskey, finishPasskey } from "../actions.ts";
import { ConfirmPasswordDialog } from "./confirm-password.tsx";

type Props = DialogProps;

export function AddPasskeyDialog({ opened, onClose }: Props) {
  const [name, setName] = useState(() => describeUserAgent(navigator.userAgent));
  const add = useActionAndRefresh(async (password: string) => {
    const { options } = await awaitActionData(beginPasskey({ password }));
    return finishPasskey({ name, response: await createPasskeyInBrowser(options) });
  }, onClose);
  return (
    <ConfirmPasswordDialog
      opened={opened}
      title="Add passkey"
      act={add}
      verb="Add passkey"
      failed="Could not add the passkey."
      fields={["name"]}
      hint="Your browser will ask you to confirm."
      onAct={add.mutate}
      onClose={onClose}
    >
      <TextInput
        label="Name"
        description="Helps you recognize this passkey later."
        value={name}
        error={pickFieldErrors(add.error, ["name"]).name}
        required
        maxLength={60}
        autoComplete="off"
        onChange={(event) => setName(event.currentTarget.value)}
      />
    </ConfirmPasswordDialog>
  );
}
