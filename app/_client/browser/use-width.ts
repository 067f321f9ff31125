"use client";
import { type RefObject, useLayoutEffect, useState } from "react";

/** The width of an element in px; 0 before it is rendered. */
export function useWidth(element: RefObject<HTMLElement | null>): number {
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const { current } = element;
    if (current === null) return;
    const watcher = new ResizeObserver(([entry]) => setWidth(entry?.contentRect.width ?? 0));
    watcher.observe(current);
    return () => watcher.disconnect();
  }, [element]);
  return width;
}
