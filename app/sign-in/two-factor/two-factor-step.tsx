"use client";
import { Button } from "@mantine/core";
import { IconDeviceMobile, IconFingerprint } from "@tabler/icons-react";
import { useCallback } from "react";
import { useHydrated } from "#app/_client/browser/use-hydrated.ts";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { AddPasskeyDialog, SetUpAppDialog } from "#app/(console)/account/index.ts";
import type { ConfirmationView } from "#core/platform/access/contract.ts";
import { describeUnreportedTwoFactor } from "#core/platform/access/names.ts";
import { ConfirmationMethods } from "../confirm/confirmation-methods.tsx";
import { signOutAndReload } from "../sign-out.ts";

type Props = { ways: ConfirmationView; hasPasskeys: boolean; next: string };

/** Sets up two-factor authentication, or asks for it if the user has it already. */
export function TwoFactorStep({ ways, hasPasskeys, next }: Props) {
  // If the session still lacks something, the next page leads back here.
  const openNextPage = useCallback(() => window.location.assign(next), [next]);
  return (
    <fieldset disabled={!useHydrated()} style={{ display: "contents" }}>
      <h1 className="med" style={{ fontSize: 16 }}>
        Two-factor authentication is required
      </h1>
      <p className="t2">{describeNextStep(ways)}</p>
      {ways.lacks === "enrollment" ? (
        <Enroll name={ways.name} hasPasskeys={hasPasskeys} onClose={openNextPage} />
      ) : (
        <ConfirmationMethods ways={ways} onConfirmed={openNextPage} />
      )}
      <Button variant="subtle" size="xs" onClick={() => void signOutAndReload()}>
        Sign out
      </Button>
    </fieldset>
  );
}

function describeNextStep({ lacks, provider }: ConfirmationView): string {
  if (lacks === "enrollment") return "Set it up to continue. This takes about a minute.";
  if (provider === null) return "You signed in without two-factor authentication.";
  return describeUnreportedTwoFactor(provider);
}

function Enroll({ name, hasPasskeys, onClose }: { name: string; hasPasskeys: boolean; onClose: () => void }) {
  const dialog = useDialog<"app" | "passkey">();
  return (
    <>
      <Button
        variant="primary"
        leftSection={<IconDeviceMobile aria-hidden />}
        onClick={() => dialog.open("app")}
      >
        Set up authenticator app…
      </Button>
      {hasPasskeys && (
        <Button leftSection={<IconFingerprint aria-hidden />} onClick={() => dialog.open("passkey")}>
          Add passkey…
        </Button>
      )}
      <DialogSlot dialog={dialog}>
        {({ opened }, dialogName) =>
          dialogName === "app" ? (
            <SetUpAppDialog name={name} opened={opened} onClose={onClose} />
          ) : (
            <AddPasskeyDialog opened={opened} onClose={onClose} />
          )
        }
      </DialogSlot>
    </>
  );
}
