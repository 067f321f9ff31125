"use client";
import { useEffect, useLayoutEffect } from "react";
import { createStore } from "#app/_client/store.ts";

export type Crumb = { label: string; href?: string; mono?: boolean };

// The top bar is outside the pages, so pages pass their breadcrumbs to it.
const trail = createStore<readonly Crumb[] | null>(null);

/**
 * Shows breadcrumbs in the top bar, the current page last. Only for subpages: `/snapshots` and the other main pages
 * need none.
 */
export function Crumbs({ items }: { items: readonly Crumb[] }) {
  const key = JSON.stringify(items);
  useEffect(() => {
    trail.set(JSON.parse(key) as Crumb[]);
    return () => trail.set(null);
  }, [key]);
  // A layout effect, so that it is cleaned up before the next page sets its title.
  useLayoutEffect(() => {
    // The browser tab gets a name, which is easier to find among many tabs than an ID.
    const names = (JSON.parse(key) as Crumb[]).slice(1).map(({ label }) => label);
    if (names.length === 0) return;
    const title = `${names.reverse().join(", ")} · Snapkeep`;
    const applyTitle = () => {
      if (document.title !== title) document.title = title;
    };
    applyTitle();
    // Next.js sets the title once more after hydration.
    const watcher = new MutationObserver(applyTitle);
    watcher.observe(document.head, { childList: true, subtree: true, characterData: true });
    return () => watcher.disconnect();
  }, [key]);
  return null;
}

export function useBreadcrumbs(): readonly Crumb[] | null {
  return trail.useValue((crumbs) => crumbs);
}
