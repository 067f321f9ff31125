"use client";
import { useState } from "react";
import { useReturnFocus } from "./use-return-focus.ts";

/** `shown` is the last opened dialog. It stays during the closing animation. */
export type Dialog<T> = {
  shown: { what: T; opened: boolean; times: number } | null;
  open: (what: T) => void;
  /** Opens it unless the user has another one open. */
  offer: (what: T) => void;
  close: () => void;
};

/** The state for a `<DialogSlot>`. Closing returns the focus. */
export function useDialog<T>(): Dialog<T> {
  const [shown, setShown] = useState<Dialog<T>["shown"]>(null);
  useReturnFocus(shown?.opened ?? false);
  const next = (what: T, was: typeof shown) => ({ what, opened: true, times: (was?.times ?? 0) + 1 });
  return {
    shown,
    open: (what) => setShown((was) => next(what, was)),
    offer: (what) => setShown((was) => (was?.opened ? was : next(what, was))),
    close: () => setShown((was) => (was === null ? null : { ...was, opened: false })),
  };
}
