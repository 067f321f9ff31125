"use client";
import { IconAlertTriangle, IconCircleCheck, IconCircleX, IconX } from "@tabler/icons-react";
import { useEffect, useState } from "react";
import { hideToast, type Toast, toasts } from "./toast.ts";
import css from "./toast-host.module.css";

const icons = { good: IconCircleCheck, warn: IconAlertTriangle, bad: IconCircleX };

/** Shown below the top bar, where it covers no buttons. Toasts stay while the pointer or the focus is on them. */
export function ToastHost() {
  const shown = toasts.useValue((all) => all);
  const [held, setHeld] = useState(false);
  if (shown.length === 0) return null;
  return (
    <section
      className={css.host}
      aria-label="Messages"
      onPointerEnter={() => setHeld(true)}
      onPointerLeave={() => setHeld(false)}
      onFocus={() => setHeld(true)}
      onBlur={() => setHeld(false)}
    >
      {shown.map((one) => (
        <Message key={one.id} toast={one} held={held} />
      ))}
    </section>
  );
}

function Message({ toast, held }: { toast: Toast & { id: string }; held: boolean }) {
  const { id, tone, title, message, autoClose = tone === "bad" ? false : 6_000 } = toast;
  useEffect(() => {
    if (held || autoClose === false) return;
    const timer = setTimeout(() => hideToast(id), autoClose);
    return () => clearTimeout(timer);
  }, [id, held, autoClose]);
  const Picture = icons[tone];
  return (
    <div className={css.toast} role={tone === "good" ? "status" : "alert"}>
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
