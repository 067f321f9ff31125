"use client";
import { type ReactNode, useEffect, useRef } from "react";
import { useSeen } from "#app/_client/use-seen.ts";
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
  const seen = useSeen(frame);
  useEffect(() => {
    const { current } = frame;
    if (current === null) return;
    // The browser looked for the link's target before it was rendered.
    if (id !== undefined && window.location.hash === `#${id}`) current.scrollIntoView({ block: "center" });
  }, [id]);
  return (
    <div ref={frame} id={id}>
      <LazyContent fallback={waiting} isWanted={seen}>
        {children}
      </LazyContent>
    </div>
  );
}
