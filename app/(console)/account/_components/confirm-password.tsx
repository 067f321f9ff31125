"use client";
import { PasswordInput } from "@mantine/core";
import { useState } from "react";
import { pickFieldErrors } from "#app/_client/forms/field-errors.ts";
import { ActionDialog, type ActionDialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { ActionForm, type ActionFormProps } from "#app/_ui/dialogs/action-form.tsx";

type WithPassword<Props> = Omit<Props, "onAct" | "blocked"> & { onAct: (password: string) => void };

/** Asks for the password again, so that an unlocked screen isn't enough to change the sign-in methods. */
export function ConfirmPasswordDialog(props: WithPassword<ActionDialogProps>) {
  return <ActionDialog {...props} {...usePasswordFormProps(props)} />;
}

/** The same as one step of a longer dialog. */
export function ConfirmPasswordStep(props: WithPassword<ActionFormProps>) {
  return <ActionForm {...props} {...usePasswordFormProps(props)} />;
}

function usePasswordFormProps({ act, children, onAct, fields = [] }: WithPassword<ActionFormProps>) {
  const [password, setPassword] = useState("");
  return {
    fields: ["password", ...fields],
    blocked: password === "" ? "Enter your password" : null,
    onAct: () => onAct(password),
    children: (
      <>
        {children}
        <PasswordInput
          label="Your password"
          value={password}
          error={pickFieldErrors(act.error, ["password"]).password}
          required
          autoComplete="current-password"
          visibilityToggleButtonProps={{ "aria-label": "Show password", tabIndex: 0 }}
          onChange={(event) => setPassword(event.currentTarget.value)}
        />
      </>
    ),
  };
}
