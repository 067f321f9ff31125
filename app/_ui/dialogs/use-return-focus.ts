"use client";
import { useEffect, useRef } from "react";

/**
 * Returns the focus to the element that had it when `opened` became true. For dialogs loaded on demand: Mantine returns
 * it only if the dialog was mounted before it opened. Call it in the component with the state.
 */
export function useReturnFocus(opened: boolean): void {
  const from = useRef<HTMLElement | null>(null);
  useEffect(() => {
    if (opened) {
      from.current = document.activeElement instanceof HTMLElement ? document.activeElement : null;
      return;
    }
    if (from.current?.isConnected === true) from.current.focus();
    from.current = null;
  }, [opened]);
}
