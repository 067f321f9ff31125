"use client";
import { type RefObject, useEffect, useState } from "react";

/** Whether an element has come into view. */
export function useHasBeenVisible(element: RefObject<HTMLElement | null>): boolean {
  const [isSeen, setSeen] = useState(false);
  useEffect(() => {
    const { current } = element;
    if (current === null) return;
    const watcher = new IntersectionObserver(
      (entries) => {
        if (entries.some((entry) => entry.isIntersecting)) setSeen(true);
      },
      // A panel doesn't count as visible while only its top border is.
      { rootMargin: "0px 0px -24px" },
    );
    watcher.observe(current);
    return () => watcher.disconnect();
  }, [element]);
  return isSeen;
}
