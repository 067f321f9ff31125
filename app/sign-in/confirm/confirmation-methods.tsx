"use client";
import { Button, PasswordInput, TextInput } from "@mantine/core";
import { IconKey } from "@tabler/icons-react";
import { type FormEvent, useState } from "react";
import { pickFieldErrors, pickFormError } from "#app/_client/forms/field-errors.ts";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { useAction } from "#app/_client/server-actions/use-action.ts";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import type { ConfirmationView, SignInProof } from "#core/platform/access/contract.ts";
import { askForPasskey } from "../ask-for-passkey.ts";
import { confirmIdentity } from "./actions.ts";
import { ConfirmAtProvider } from "./confirm-at-provider.tsx";

type Props = { ways: ConfirmationView; onConfirmed: () => void };
const failed = "Could not confirm your identity.";

/** Every way in which this user can prove their identity. */
export function ConfirmationMethods(props: Props) {
  const { provider, passkey, code, password } = props.ways;
  if (provider !== null) return <ConfirmAtProvider {...props} provider={provider} />;
  return (
    <>
      {passkey && <WithPasskey {...props} />}
      {(code || password) && <WithText {...props} />}
      {!code && !password && (
        <Note title={passkey ? "Lost your passkey?" : "Your passkeys don't work at this address."}>
          Ask an administrator to reset your two-factor authentication, or run{" "}
          <code>snapkeep user reset-second-factor {props.ways.name}</code> on the Snapkeep host.
        </Note>
      )}
    </>
  );
}

function WithPasskey({ onConfirmed }: Props) {
  const confirm = useAction({
    mutationFn: async () => {
      const response = await askForPasskey();
      if (response === null) return;
      await awaitActionData(confirmIdentity({ proof: { with: "passkey", response } }));
      onConfirmed();
    },
  });
  return (
    <>
      <Button
        variant="primary"
        leftSection={<IconKey aria-hidden />}
        loading={confirm.isPending}
        onClick={() => confirm.mutate()}
        data-autofocus
      >
        Use a passkey
      </Button>
      <ErrorNote title={failed} error={confirm.error} />
    </>
  );
}

type Typed = Exclude<SignInProof, { with: "passkey" }>;

const fields = {
  password: {
    label: "Password",
    autoComplete: "current-password",
    visibilityToggleButtonProps: { "aria-label": "Show password", tabIndex: 0 },
  },
  code: {
    label: "Code",
    description: "6-digit code from your authenticator app.",
    autoComplete: "one-time-code",
    inputMode: "numeric",
  },
  "recovery code": {
    label: "Recovery code",
    description: "Each code works once.",
    autoComplete: "off",
    autoCapitalize: "none",
    spellCheck: false,
  },
} as const;

function WithText({ ways, onConfirmed }: Props) {
  const [kind, setKind] = useState<Typed["with"]>(ways.code ? "code" : "password");
  const confirm = useAction({
    // Not cached, because the input is a secret.
    gcTime: 0,
    mutationFn: (proof: Typed) => awaitActionData(confirmIdentity({ proof })),
    onSuccess: onConfirmed,
  });
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    confirm.mutate({ with: kind, text: String(new FormData(event.currentTarget).get("proof") ?? "") });
  };
  const toggleCodeKind = () => {
    confirm.reset();
    setKind(kind === "code" ? "recovery code" : "code");
  };
  const Field = kind === "password" ? PasswordInput : TextInput;
  const error = pickFormError(confirm.error, ["proof"]);
  return (
    <form method="post" onSubmit={submit} className="stack gap12" noValidate>
      <Field
        key={kind}
        {...fields[kind]}
        name="proof"
        required
        autoFocus={!ways.passkey}
        data-autofocus={!ways.passkey || undefined}
        error={pickFieldErrors(confirm.error, ["proof"]).proof}
      />
      <ErrorNote title={failed} error={error} />
      <Button type="submit" variant={ways.passkey ? "default" : "primary"} loading={confirm.isPending}>
        Confirm
      </Button>
      {ways.code && (
        <Button variant="subtle" size="xs" onClick={toggleCodeKind}>
          {kind === "code" ? "Use a recovery code" : "Use authenticator app"}
        </Button>
      )}
    </form>
  );
}
