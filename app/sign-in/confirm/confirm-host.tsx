"use client";
import { useEffect } from "react";
import { endReauthentication, waitingActions } from "#app/_client/session/confirmation.ts";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useReturnFocus } from "#app/_ui/dialogs/use-return-focus.ts";

const ConfirmDialog = lazyDialog(() => import("./confirm-dialog.tsx"), "ConfirmDialog");

/** Every open dialog closes on Esc, and the one below this one has the user's input. */
function cancelConfirmationOnEscape(event: KeyboardEvent): void {
  if (event.key !== "Escape" || waitingActions.get().length === 0) return;
  event.stopImmediatePropagation();
  endReauthentication(false);
}

/** Shows the dialog for a recent sign-in above any page. Must come before other dialogs, to get their keys first. */
export function ConfirmHost() {
  const isOpen = waitingActions.useValue((waiting) => waiting.length > 0);
  useReturnFocus(isOpen);
  useEffect(() => {
    window.addEventListener("keydown", cancelConfirmationOnEscape, true);
    return () => window.removeEventListener("keydown", cancelConfirmationOnEscape, true);
  }, []);
  return isOpen && <ConfirmDialog onClose={() => endReauthentication(false)} />;
}
