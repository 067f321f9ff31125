"use client";
import { useEffect } from "react";
import { watchActivity } from "#app/_client/activity.ts";
import { sessionEnded, watchTyping } from "#app/_client/session-end.ts";
import { hideToast, showToast } from "#app/_ui/status/toast.ts";

const id = "session-end";

/** Shown over an open form. Redirecting to the sign-in page would lose the input. */
export function SessionEnd(): null {
  const isEnded = sessionEnded.useValue((value) => value);
  useEffect(watchTyping, []);
  useEffect(watchActivity, []);
  useEffect(() => {
    if (!isEnded) return;
    showToast({
      tone: "warn",
      id,
      autoClose: false,
      title: "You need to sign in again. Your input on this page is kept.",
      message: (
        <a className="link" href="/sign-in" target="_blank" rel="noreferrer">
          Use a new tab to sign in, then continue here
        </a>
      ),
    });
    return () => hideToast(id);
  }, [isEnded]);
  return null;
}
