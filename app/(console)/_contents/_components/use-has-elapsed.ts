"use client";
import { useEffect, useState } from "react";

/** Becomes true `ms` after the component was mounted, for messages about slow operations. */
export function useHasElapsed(ms: number): boolean {
  const [late, setLate] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLate(true), ms);
    return () => clearTimeout(timer);
  }, [ms]);
  return late;
}
