"use client";
import { Button } from "@mantine/core";
import { IconBellOff } from "@tabler/icons-react";
import { useCanInAllScopes } from "#app/_client/session/use-can-all.ts";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { SilenceDialog } from "./later.ts";
import type { SilenceSubject } from "./silence-dialog.tsx";

/** Small beside an alert, and full size in a page's header. Only for users with the permission. */
export function SilenceButton(subject: Pick<SilenceSubject, "alerts">) {
  const { alerts } = subject;
  const dialog = useDialog<SilenceSubject>();
  if (!useCanInAllScopes("alert.silence", alerts).allowed) return null;
  const buttonProps = alerts ? { size: "xs" } : { leftSection: <IconBellOff aria-hidden /> };
  return (
    <>
      <Button variant="ghost" {...buttonProps} onClick={() => dialog.open(subject)}>
        Silence…
      </Button>
      <DialogSlot dialog={dialog}>
        {(common, openedSubject) => <SilenceDialog {...common} {...openedSubject} />}
      </DialogSlot>
    </>
  );
}
