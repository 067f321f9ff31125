"use client";

import { useEffect, useEffectEvent, useState } from "react";
import { useHydrated } from "#app/_client/browser/use-hydrated.ts";
import { runDrillHash } from "#app/_ui/restores/run-drill-hash.ts";

export type DrillRequest = { isAsked: boolean; requestDrill: () => void; clearRequest: () => void };

/** Leads "Run drill…" and the links of other pages to the drill's panel, which is in a tab. */
export function useDrillRequest(showPanel: () => void): DrillRequest {
  const [isAsked, setAsked] = useState(false);
  function requestDrill(): void {
    setAsked(true);
    showPanel();
  }
  const followHash = useEffectEvent(() => {
    if (window.location.hash === runDrillHash) requestDrill();
    else if (window.location.hash === "#drill") showPanel();
  });
  // Next.js only notices a new address after its own first effect.
  const isHydrated = useHydrated();
  useEffect(() => {
    if (isHydrated) followHash();
  }, [isHydrated]);
  return { isAsked, requestDrill, clearRequest: () => setAsked(false) };
}
