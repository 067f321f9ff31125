"use client";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { LazyContent } from "./lazy.tsx";

type Props = {
  /** Links lead here by `#id`. */
  id?: string;
  waiting: ReactNode;
  children: ReactNode;
};

/** Loads its children when they come into view. */
export function LoadWhenVisible({ id, waiting, children }: Props) {
  const frame = useRef<HTMLDivElement>(null);
  const [seen, setSeen] = useState(false);
  useEffect(() => {
    const { current } = frame;
    if (current === null) return;
    // The browser looked for the link's target before it was rendered.
    if (id !== undefined && window.location.hash === `#${id}`) current.scrollIntoView({ block: "center" });
    const watcher = new IntersectionObserver(
      (entries) => {
        if (entries.some((entry) => entry.isIntersecting)) setSeen(true);
      },
      // A panel's top border at the edge of the window isn't worth its code.
      { rootMargin: "0px 0px -24px" },
    );
    watcher.observe(current);
    return () => watcher.disconnect();
  }, [id]);
  return (
    <div ref={frame} id={id}>
      <LazyContent fallback={waiting} isWanted={seen}>
        {children}
      </LazyContent>
    </div>
  );
}
