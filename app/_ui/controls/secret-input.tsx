"use client";
import { PasswordInput, type PasswordInputProps } from "@mantine/core";

/**
 * The field for every secret of another system. Browsers ignore `autocomplete="off"`, and would fill in the user's
 * Snapkeep password, with the username in the field before. The `data-` attributes keep password managers away.
 */
export function SecretInput(props: PasswordInputProps) {
  return (
    <PasswordInput
      {...props}
      autoComplete="new-password"
      spellCheck={false}
      data-1p-ignore
      data-bwignore
      data-lpignore="true"
      data-form-type="other"
    />
  );
}
