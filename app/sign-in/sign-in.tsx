"use client";
import { useState } from "react";
import { ManualLink } from "#app/_ui/controls/manual-link.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import type { SignInOffer, SignInStep } from "#core/platform/access/contract.ts";
import { CodeStep } from "./code-step.tsx";
import { NewPasswordStep } from "./new-password-step.tsx";
import { PasskeyButton } from "./passkey-button.tsx";
import { PasswordStep } from "./password-step.tsx";
import { ProviderButton } from "./provider-button.tsx";
import css from "./sign-in.module.css";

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
  const goOn = (missing: SignInStep, now: Given = credentials) => {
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
    return <CodeStep newPassword={credentials.newPassword} onStep={goOn} onBack={startOver} />;
  if (step === "password") return <NewPasswordStep given={credentials} onStep={goOn} onBack={startOver} />;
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
      <PasswordStep first={offer.provider === null} onStep={goOn} />
      {offer.passkeys.available && <PasskeyButton onStep={goOn} />}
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
