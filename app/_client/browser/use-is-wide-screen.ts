"use client";

import { useSyncExternalStore } from "react";

const query = "(min-width: 768px)";

function subscribe(listener: () => void): () => void {
  const media = window.matchMedia(query);
  media.addEventListener("change", listener);
  return () => media.removeEventListener("change", listener);
}

/**
 * Whether tables fit. The server can't know, so it and the first render assume a wide screen. On pages opened later,
 * the first render is correct, unlike with Mantine's `useMediaQuery`.
 */
export function useIsWideScreen(): boolean {
  return useSyncExternalStore(
    subscribe,
    () => window.matchMedia(query).matches,
    () => true,
  );
}
