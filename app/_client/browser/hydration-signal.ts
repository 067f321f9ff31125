"use client";
import { useEffect } from "react";

/** Tells early-input-script.tsx that the page can handle clicks. Next only follows URL changes after all effects have run. */
export function HydrationSignal(): null {
  useEffect(() => queueMicrotask(() => window.dispatchEvent(new Event("snapkeep:awake"))), []);
  return null;
}
