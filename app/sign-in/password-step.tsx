"use client";
import { type FormEvent, useRef } from "react";
import { PlainButton } from "#app/_ui/controls/plain-button.tsx";
import { PlainField, PlainPasswordField } from "#app/_ui/controls/plain-field.tsx";
import type { SignInStep } from "#core/platform/access/contract.ts";
import { signIn } from "./actions.ts";
import { SignInError } from "./sign-in-error.tsx";
import { useSignInStep } from "./use-step.ts";

type Given = { username: string; password: string };
/** @param first whether this is the first way to sign in on the page */
type Props = { first: boolean; onStep: (missing: SignInStep, credentials: Given) => void };

export function PasswordStep({ first, onStep }: Props) {
  const password = useRef<HTMLInputElement>(null);
  const attempt = useSignInStep(signIn, { done: onStep, failed: () => password.current?.select() });
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const data = new FormData(event.currentTarget);
    const getFormText = (name: string) => String(data.get(name) ?? "");
    void attempt.submitStep({ username: getFormText("username"), password: getFormText("password") });
  };
  return (
    <form method="post" onSubmit={submit} className="stack gap16">
      <PlainField
        label="Username"
        name="username"
        required
        autoFocus
        autoComplete="username"
        autoCapitalize="none"
        spellCheck={false}
      />
      <PlainPasswordField
        ref={password}
        label="Password"
        name="password"
        required
        autoComplete="current-password"
      />
      <SignInError error={attempt.error} />
      <PlainButton type="submit" variant={first ? "primary" : "default"} busy={attempt.busy}>
        Sign in
      </PlainButton>
    </form>
  );
}
