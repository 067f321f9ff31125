"use client";
import { TextInput } from "@mantine/core";
import { useState } from "react";
import { pickFieldErrors } from "#app/_client/forms/field-errors.ts";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { CopyButton } from "#app/_ui/controls/copy-button.tsx";
import { type DialogProps, FormDialog } from "#app/_ui/dialogs/action-dialog.tsx";
import { ActionForm } from "#app/_ui/dialogs/action-form.tsx";
import { Stepper } from "#app/_ui/status/stepper.tsx";
import type { TotpBegun } from "#core/platform/access/contract.ts";
import { beginTotp, confirmTotp } from "../actions.ts";
import css from "./account.module.css";
import { ConfirmPasswordStep } from "./confirm-password.tsx";
import { RecoveryCodes } from "./recovery-codes.tsx";

type Props = DialogProps & { name: string };
type Step = { at: "password" } | { at: "scan"; begun: TotpBegun } | { at: "codes"; codes: readonly string[] };
const steps = { password: 0, scan: 1, codes: 2 } as const;

/** Changes nothing until the first valid code, so it can be closed at any time. */
export function SetUpAppDialog({ name, opened, onClose }: Props) {
  const [step, setStep] = useState<Step>({ at: "password" });
  return (
    <FormDialog
      opened={opened}
      onClose={onClose}
      title="Set up authenticator app"
      size={560}
      closeOnEscape={step.at !== "codes"}
    >
      <div className="stack gap16">
        <Stepper steps={["Password", "Scan and confirm", "Recovery codes"]} active={steps[step.at]} />
        {step.at === "password" && (
          <BeginStep onBegun={(begun) => setStep({ at: "scan", begun })} onClose={onClose} />
        )}
        {step.at === "scan" && (
          <ScanStep
            begun={step.begun}
            onConfirmed={(codes) => setStep({ at: "codes", codes })}
            onClose={onClose}
          />
        )}
        {step.at === "codes" && <RecoveryCodes codes={step.codes} name={name} onClose={onClose} />}
      </div>
    </FormDialog>
  );
}

type BeginProps = { onBegun: (begun: TotpBegun) => void; onClose: () => void };

function BeginStep({ onBegun, onClose }: BeginProps) {
  const begin = useActionAndRefresh(beginTotp, onBegun);
  return (
    <ConfirmPasswordStep
      act={begin}
      verb="Continue"
      failed="Could not start the setup."
      onAct={(password) => begin.mutate({ password })}
      onClose={onClose}
    >
      <p className="t2">You need an authenticator app, on your phone or in a password manager.</p>
    </ConfirmPasswordStep>
  );
}

type ScanProps = { begun: TotpBegun; onConfirmed: (codes: readonly string[]) => void; onClose: () => void };

function ScanStep({ begun, onConfirmed, onClose }: ScanProps) {
  const [code, setCode] = useState("");
  const confirm = useActionAndRefresh(confirmTotp, ({ recoveryCodes }) => onConfirmed(recoveryCodes));
  return (
    <ActionForm
      act={confirm}
      verb="Confirm"
      failed="Could not set up the authenticator app."
      fields={["code"]}
      hint="This signs you out of all other sessions."
      onAct={() => confirm.mutate({ code })}
      onClose={onClose}
    >
      <div className={css.setUp}>
        <Qr qr={begun.qr} />
        <div className="stack gap16">
          <div>
            <p>Scan the QR code with the app, or enter this key:</p>
            <p className={css.key}>
              <code>{begun.secret.match(/.{1,4}/g)?.join(" ")}</code>
              <CopyButton text={begun.secret} label="Copy key" />
            </p>
          </div>
          <TextInput
            className={css.code}
            label="Code from the app"
            value={code}
            error={pickFieldErrors(confirm.error, ["code"]).code}
            required
            inputMode="numeric"
            autoComplete="one-time-code"
            maxLength={7}
            autoFocus
            onChange={(event) => setCode(event.currentTarget.value)}
          />
        </div>
      </div>
    </ActionForm>
  );
}

function Qr({ qr: { size, path } }: Pick<TotpBegun, "qr">) {
  return (
    <svg
      className={css.qr}
      viewBox={`0 0 ${size} ${size}`}
      role="img"
      aria-label="QR code for the key shown next to it"
    >
      <path d={path} />
    </svg>
  );
}
