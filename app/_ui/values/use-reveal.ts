"use client";
import { useEffect, useState } from "react";
import { useAction } from "#app/_client/server-actions/use-action.ts";
import { revealSeconds } from "#core/inspect/contents/names.ts";

type Shown<T> = { value: T; untilMs: number };

/**
 * Shows a revealed value for a minute. It exists only in this component: not in the query cache, not in the mutation's
 * result, and not in a page that the browser keeps for the Back button.
 */
export function useTimedReveal<T>(reveal: (reason: string) => Promise<T>) {
  const [revealed, setShown] = useState<Shown<T> | null>(null);
  const [secondsLeft, setSecondsLeft] = useState<number>(revealSeconds);
  const mutation = useAction({
    gcTime: 0,
    mutationFn: async (reason: string) => {
      const value = await reveal(reason);
      setSecondsLeft(revealSeconds);
      setShown({ value, untilMs: Date.now() + revealSeconds * 1_000 });
    },
  });
  useEffect(() => {
    if (revealed === null) return;
    const hide = () => setShown(null);
    const timer = setInterval(() => {
      const remainingSeconds = Math.ceil((revealed.untilMs - Date.now()) / 1_000);
      if (remainingSeconds <= 0) hide();
      else setSecondsLeft(remainingSeconds);
    }, 250);
    window.addEventListener("pagehide", hide);
    return () => {
      clearInterval(timer);
      window.removeEventListener("pagehide", hide);
    };
  }, [revealed]);
  return {
    /** null while hidden. */
    value: revealed?.value ?? null,
    secondsLeft,
    hide: () => setShown(null),
    reveal: (reason: string) => mutation.mutate(reason),
    pending: mutation.isPending,
    error: mutation.error,
  };
}
