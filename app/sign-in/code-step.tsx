"use client";
import { type FormEvent, useRef, useState } from "react";
import { PlainButton } from "#app/_ui/controls/plain-button.tsx";
import { PlainField } from "#app/_ui/controls/plain-field.tsx";
import type { SignInStep } from "#core/platform/access/contract.ts";
import { secondFactor } from "./actions.ts";
import { SignInError } from "./sign-in-error.tsx";
import { useStep } from "./use-step.ts";

type Props = { newPassword?: string | undefined; onStep: (missing: SignInStep) => void; onBack: () => void };

/** Asks for the code of the authenticator app, or for a recovery code. */
export function CodeStep({ newPassword, onStep, onBack }: Props) {
  const field = useRef<HTMLInputElement>(null);
  const [recovery, setRecovery] = useState(false);
  const attempt = useStep(secondFactor, {
    done: (missing) => onStep(missing),
    failed: () => field.current?.select(),
  });
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const code = String(new FormData(event.currentTarget).get("code") ?? "");
    void attempt.run({
      ...(recovery ? { recoveryCode: code } : { code }),
      ...(newPassword === undefined ? {} : { newPassword }),
    });
  };
  const toggleCodeKind = () => {
    attempt.forget();
    setRecovery(!recovery);
  };
  return (
    <form method="post" onSubmit={submit} className="stack" style={{ gap: 16 }} noValidate>
      <PlainField
        key={recovery ? "recovery" : "code"}
        ref={field}
        label={recovery ? "Recovery code" : "Code"}
        description={recovery ? "Each code works once." : "6-digit code from your authenticator app."}
        name="code"
        required
        autoFocus
        autoComplete={recovery ? "off" : "one-time-code"}
        inputMode={recovery ? "text" : "numeric"}
        autoCapitalize="none"
        spellCheck={false}
      />
      <SignInError error={attempt.error} />
      <PlainButton type="submit" variant="primary" busy={attempt.busy}>
        Sign in
      </PlainButton>
      <PlainButton variant="subtle" size="sm" onClick={toggleCodeKind}>
        {recovery ? "Use authenticator app" : "Use a recovery code"}
      </PlainButton>
      <PlainButton variant="subtle" size="sm" onClick={onBack}>
        Back
      </PlainButton>
    </form>
  );
}
