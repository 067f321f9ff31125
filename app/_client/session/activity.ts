"use client";

const everyMs = 60_000;
/** 0, because loading the page counted as activity. */
let reportedMs = 0;

/** Keeps the session from being idle. Other requests of a page don't, because it also makes them without a user. */
export function keepSessionAlive(): void {
  if (performance.now() - reportedMs < everyMs) return;
  reportedMs = performance.now();
  void fetch("/api/v1/session", { cache: "no-store" }).catch(() => undefined);
}

export function keepSessionAliveOnInput(): () => void {
  const stop = new AbortController();
  for (const type of ["pointerdown", "pointermove", "keydown", "wheel"])
    window.addEventListener(type, keepSessionAlive, { capture: true, passive: true, signal: stop.signal });
  return () => stop.abort();
}
