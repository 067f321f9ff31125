"use client";
import { IconIdBadge2, IconKey } from "@tabler/icons-react";
import { type FormEvent, useRef, useState } from "react";
import type { ActionResult } from "#app/_client/server-actions/action-result.ts";
import { ManualLink } from "#app/_ui/controls/manual-link.tsx";
import { PlainButton } from "#app/_ui/controls/plain-button.tsx";
import { PlainField } from "#app/_ui/controls/plain-field.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import type { SignInOffer, SignInStep } from "#core/platform/access/contract.ts";
import { beginProvider, passkey, secondFactor } from "./actions.ts";
import { askForPasskey } from "./ask-for-passkey.ts";
import { NewPasswordStep } from "./new-password-step.tsx";
import { PasswordStep } from "./password-step.tsx";
import css from "./sign-in.module.css";
import { SignInError } from "./sign-in-error.tsx";
import { useSignInStep } from "./use-step.ts";

type Given = { username: string; password: string; newPassword?: string };

/** The steps of a sign-in. Earlier input stays in memory until the session starts. */
export function SignIn({
  offer,
  next,
  problem,
}: {
  offer: SignInOffer;
  next: string;
  problem: string | null;
}) {
  const [step, setStep] = useState<SignInStep>("done");
  const [credentials, setGiven] = useState<Given>({ username: "", password: "" });
  const continueSignIn = (missing: SignInStep, now: Given = credentials) => {
    setGiven(now);
    // Loads a new page, so that nothing of an earlier session stays in memory.
    if (missing === "done") window.location.assign(next);
    else setStep(missing);
  };
  const startOver = () => {
    setGiven({ username: "", password: "" });
    setStep("done");
  };
  if (step === "code")
    return <CodeStep newPassword={credentials.newPassword} onStep={continueSignIn} onBack={startOver} />;
  if (step === "password")
    return <NewPasswordStep given={credentials} onStep={continueSignIn} onBack={startOver} />;
  return (
    <>
      {problem !== null && (
        <Note tone="bad" role="alert">
          {problem}
        </Note>
      )}
      {offer.provider !== null && (
        <>
          <ProviderButton provider={offer.provider} next={next} />
          <div className={css.or}>or with a local account</div>
        </>
      )}
      <PasswordStep first={offer.provider === null} onStep={continueSignIn} />
      {offer.passkeys.available && <PasskeyButton onStep={continueSignIn} />}
      <details className="fs12 t2">
        <summary>Forgot your password?</summary>
        Ask an administrator to reset it under Access. If no administrator can sign in, run{" "}
        <code>snapkeep user reset NAME</code> on the Snapkeep host.{" "}
        <ManualLink href="/manual/access#locked-out" />
      </details>
      <p className="fs12 t3">
        {offer.provider !== null && `Use a local account only when ${offer.provider} is down. `}
        All sign-ins are logged.
      </p>
    </>
  );
}

function ProviderButton({ provider, next }: { provider: string; next: string }) {
  const begin = useSignInStep(beginProvider, { done: (url) => window.location.assign(url) });
  return (
    <>
      <PlainButton
        variant="primary"
        icon={<IconIdBadge2 size={18} aria-hidden />}
        busy={begin.busy}
        onClick={() => void begin.submitStep(next)}
      >
        Continue with {provider}
      </PlainButton>
      <SignInError error={begin.error} />
    </>
  );
}

async function signInWithPasskey(): Promise<ActionResult<SignInStep | null>> {
  const response = await askForPasskey();
  return response === null ? { ok: true, data: null } : passkey({ response });
}

/** Needs no username, because the browser lists its passkeys for this host. */
function PasskeyButton({ onStep }: { onStep: (missing: SignInStep) => void }) {
  const attempt = useSignInStep(signInWithPasskey, { done: (missing) => onStep(missing) });
  return (
    <>
      <PlainButton
        icon={<IconKey size={18} aria-hidden />}
        busy={attempt.busy}
        onClick={() => void attempt.submitStep(undefined)}
      >
        Sign in with a passkey
      </PlainButton>
      <SignInError error={attempt.error} />
    </>
  );
}

type Props = { newPassword?: string; onStep: (missing: SignInStep) => void; onBack: () => void };

/** Asks for the code of the authenticator app, or for a recovery code. */
function CodeStep({ newPassword, onStep, onBack }: Props) {
  const field = useRef<HTMLInputElement>(null);
  const [recovery, setRecovery] = useState(false);
  const attempt = useSignInStep(secondFactor, {
    done: (missing) => onStep(missing),
    failed: () => field.current?.select(),
  });
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const code = String(new FormData(event.currentTarget).get("code") ?? "");
    void attempt.submitStep({
      ...(recovery ? { recoveryCode: code } : { code }),
      newPassword,
    });
  };
  const toggleCodeKind = () => {
    attempt.forget();
    setRecovery(!recovery);
  };
  return (
    <form method="post" onSubmit={submit} className="stack gap16" noValidate>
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
