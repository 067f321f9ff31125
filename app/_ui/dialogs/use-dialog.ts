"use client";
import { useState } from "react";
import { useReturnFocus } from "./use-return-focus.ts";

/** `shown` is the last opened dialog. It stays during the closing animation. */
export type DialogController<T> = {
  shown: { what: T; opened: boolean; times: number } | null;
  open: (what: T) => void;
  close: () => void;
};

/** The state for a `<DialogSlot>`. Closing returns the focus. */
export function useDialog<T>(): DialogController<T> {
  const [lastDialog, setShown] = useState<DialogController<T>["shown"]>(null);
  useReturnFocus(lastDialog?.opened ?? false);
  return {
    shown: lastDialog,
    open: (what) => setShown((previous) => ({ what, opened: true, times: (previous?.times ?? 0) + 1 })),
    close: () => setShown((previous) => (previous === null ? null : { ...previous, opened: false })),
  };
}
