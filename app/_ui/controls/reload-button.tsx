"use client";
import { PlainButton } from "./plain-button.tsx";

export const upgradeToastId = "upgrade";
export const reloadHint = "A reload clears what you have typed.";

/** For a page from before an upgrade. */
export function ReloadButton() {
  return (
    <PlainButton size="sm" onClick={() => window.location.reload()}>
      Reload
    </PlainButton>
  );
}
