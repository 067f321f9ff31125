"use client";
import { useEffect, useMemo } from "react";
import { useHydrated } from "#app/_client/browser/use-hydrated.ts";
import { useLocalStorageValue } from "#app/_client/browser/use-local-storage-value.ts";
import { normalizeTimeZone } from "#core/kernel/time/time-zone.ts";
import { zoneCookie } from "./zone-cookie.ts";

const yearSeconds = 365 * 86_400;

/** The browser's zone, and the one that pages show. Both are null on the server and during hydration. */
export function useZoneChoice() {
  const [isUtc, setUtc] = useLocalStorageValue("snapkeep.utc", Boolean);
  const isHydrated = useHydrated();
  const browserZone = useMemo(
    () => (isHydrated ? normalizeTimeZone(new Intl.DateTimeFormat().resolvedOptions().timeZone) : null),
    [isHydrated],
  );
  return { own: browserZone, shown: isUtc ? "UTC" : browserZone, toggle: () => setUtc(!isUtc) };
}

/** The sign-in page has it, too, so that the first page of the console arrives in the right zone. */
export function RememberZone(): null {
  const { shown } = useZoneChoice();
  useEffect(() => {
    if (shown === null) return;
    const secure = location.protocol === "https:" ? "; Secure" : "";
    // biome-ignore lint/suspicious/noDocumentCookie: the Cookie Store API needs HTTPS.
    document.cookie = `${zoneCookie}=${shown}; Path=/; Max-Age=${shown === "UTC" ? 0 : yearSeconds}; SameSite=Lax${secure}`;
  }, [shown]);
  return null;
}
