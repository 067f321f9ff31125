"use client";
import { PasswordInput } from "@mantine/core";
import { useState } from "react";
import { pickFieldErrors } from "#app/_client/forms/field-errors.ts";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { showToast } from "#app/_ui/status/toast.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { passwordCharsMin } from "#core/platform/access/names.ts";
import { changePassword } from "../actions.ts";

const fields = ["currentPassword", "newPassword"] as const;

type Props = DialogProps & { name: string };

export function PasswordDialog({ name, ...common }: Props) {
  const [currentPassword, setCurrent] = useState("");
  const [newPassword, setNew] = useState("");
  const change = useActionAndRefresh(changePassword, ({ ended }) => {
    common.onClose();
    showToast({
      tone: "good",
      title: "Password changed.",
      ...(ended === 0 ? {} : { message: `${formatCountWithNoun(ended, "other session")} ended.` }),
    });
  });
  const errors = pickFieldErrors(change.error, fields);
  return (
    <ActionDialog
      {...common}
      title="Change password"
      act={change}
      verb="Change password"
      failed="Could not change the password."
      fields={fields}
      hint="This signs you out of all other sessions."
      onAct={() => change.mutate({ currentPassword, newPassword })}
    >
      {/* For the browser's password manager, which needs the user name. */}
      <input type="text" name="username" autoComplete="username" value={name} readOnly hidden />
      <PasswordInput
        label="Current password"
        value={currentPassword}
        error={errors.currentPassword}
        required
        autoComplete="current-password"
        visibilityToggleButtonProps={{ "aria-label": "Show current password", tabIndex: 0 }}
        onChange={(event) => setCurrent(event.currentTarget.value)}
      />
      <PasswordInput
        label="New password"
        description={`At least ${passwordCharsMin} characters. A few random words work well.`}
        value={newPassword}
        error={errors.newPassword}
        required
        autoComplete="new-password"
        visibilityToggleButtonProps={{ "aria-label": "Show new password", tabIndex: 0 }}
        onChange={(event) => setNew(event.currentTarget.value)}
      />
    </ActionDialog>
  );
}
