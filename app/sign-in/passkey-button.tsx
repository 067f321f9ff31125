"use client";
import { IconKey } from "@tabler/icons-react";
import type { ActionResult } from "#app/_client/action-result.ts";
import { PlainButton } from "#app/_ui/controls/plain-button.tsx";
import type { SignInStep } from "#core/platform/access/contract.ts";
import { passkey } from "./actions.ts";
import { askForPasskey } from "./ask-for-passkey.ts";
import { SignInError } from "./sign-in-error.tsx";
import { useStep } from "./use-step.ts";

async function askBrowser(): Promise<ActionResult<SignInStep | null>> {
  const response = await askForPasskey();
  return response === null ? { ok: true, data: null } : passkey({ response });
}

/** Needs no username, because the browser lists its passkeys for this host. */
export function PasskeyButton({ onStep }: { onStep: (missing: SignInStep) => void }) {
  const attempt = useStep(askBrowser, { done: (missing) => onStep(missing) });
  return (
    <>
      <PlainButton
        icon={<IconKey size={18} aria-hidden />}
        busy={attempt.busy}
        onClick={() => void attempt.run(undefined)}
      >
        Sign in with a passkey
      </PlainButton>
      <SignInError error={attempt.error} />
    </>
  );
}
