"use client";
import { IconAlertTriangle, IconCircleCheck, IconCircleX, IconX } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { hideLostResponseToastOnSuccess } from "./failure-toast.ts";
import { hideToast, type Toast, toasts } from "./toast.ts";
import css from "./toast-host.module.css";

const icons = { good: IconCircleCheck, warn: IconAlertTriangle, bad: IconCircleX };

/**
 * Shown at the bottom left, away from the headline and from the buttons of pages and dialogs. @mantine/notifications
 * doesn't fit: its list closes a message that has the focus, and never closes one that appears under a resting pointer.
 */
export function ToastHost() {
  const visibleToasts = toasts.useValue((currentToasts) => currentToasts);
  const client = useQueryClient();
  useEffect(() => hideLostResponseToastOnSuccess(client.getMutationCache()), [client]);
  if (visibleToasts.length === 0) return null;
  return (
    <section className={css.host} aria-label="Messages">
      {visibleToasts.map((entry) => (
        <Message key={entry.id} toast={entry} />
      ))}
    </section>
  );
}

/** It stays while the user points at it or has the focus in it. A resting pointer that it appears under doesn't count. */
function Message({ toast }: { toast: Toast & { id: string } }) {
  const [isPaused, setHeld] = useState(false);
  const { id, tone, title, message, autoClose = tone === "bad" ? 20_000 : 6_000 } = toast;
  useEffect(() => {
    if (isPaused || autoClose === false) return;
    const timer = setTimeout(() => hideToast(id), autoClose);
    return () => clearTimeout(timer);
  }, [id, isPaused, autoClose]);
  const Picture = icons[tone];
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the events only pause the timer.
    <div
      onPointerMove={() => setHeld(true)}
      onPointerLeave={() => setHeld(false)}
      onFocus={() => setHeld(true)}
      onBlur={() => setHeld(false)}
      className={css.toast}
      role={tone === "good" ? "status" : "alert"}
    >
      <Picture aria-hidden className={`c-${tone}`} />
      <div className="grow">
        <div className="med">{title}</div>
        {message !== undefined && message !== "" && <div className="t2">{message}</div>}
      </div>
      <button type="button" className={css.close} aria-label="Close message" onClick={() => hideToast(id)}>
        <IconX aria-hidden />
      </button>
    </div>
  );
}
