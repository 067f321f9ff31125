"use client";
import type { FormEvent } from "react";
import { PlainButton } from "#app/_ui/controls/plain-button.tsx";
import { PlainPasswordField } from "#app/_ui/controls/plain-field.tsx";
import type { SignInStep } from "#core/platform/access/contract.ts";
import { signIn } from "./actions.ts";
import { SignInError } from "./sign-in-error.tsx";
import { useSignInStep } from "./use-step.ts";

type Given = { username: string; password: string };
type Props = {
  given: Given;
  onStep: (missing: SignInStep, credentials: Given & { newPassword: string }) => void;
  onBack: () => void;
};

/** Replaces a one-time password with the user's own. */
export function NewPasswordStep({ given, onStep, onBack }: Props) {
  const attempt = useSignInStep((newPassword: string) => signIn({ ...given, newPassword }), {
    done: (missing, newPassword) => onStep(missing, { ...given, newPassword }),
  });
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    void attempt.submitStep(String(new FormData(event.currentTarget).get("newPassword") ?? ""));
  };
  return (
    <form method="post" onSubmit={submit} className="stack gap16" noValidate>
      <p className="t2">This is a one-time password. Choose a new one.</p>
      <input type="hidden" name="username" autoComplete="username" value={given.username} />
      <PlainPasswordField
        label="New password"
        description="At least 12 characters."
        name="newPassword"
        required
        autoFocus
        autoComplete="new-password"
      />
      <SignInError error={attempt.error} />
      <PlainButton type="submit" variant="primary" busy={attempt.busy}>
        Set password and sign in
      </PlainButton>
      <PlainButton variant="subtle" size="sm" onClick={onBack}>
        Back
      </PlainButton>
    </form>
  );
}
