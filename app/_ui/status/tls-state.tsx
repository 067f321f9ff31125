"use client";
import { IconLock, IconLockOpen } from "@tabler/icons-react";
import { useSyncExternalStore } from "react";

type Tls = "unknown" | "tls" | "local" | "plain";

function readTlsState(): Tls {
  if (window.location.protocol === "https:") return "tls";
  // Browsers treat localhost as a secure context, because the data doesn't leave the machine.
  return window.isSecureContext ? "local" : "plain";
}

/** Only the browser knows whether its connection is encrypted, because there can be a proxy. */
export function TlsState() {
  const tls = useSyncExternalStore(
    () => () => undefined,
    readTlsState,
    () => "unknown" as const,
  );
  if (tls === "unknown" || tls === "local") return null;
  const Picture = tls === "tls" ? IconLock : IconLockOpen;
  return (
    <span className={tls === "tls" ? "row" : "row c-warn"} style={{ gap: 6 }}>
      <Picture size={14} className={tls === "tls" ? "c-good" : undefined} aria-hidden />
      {tls === "tls" ? "TLS" : "No TLS. Your password is sent unencrypted"}
    </span>
  );
}
