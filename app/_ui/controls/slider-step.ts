import type { KeyboardEvent } from "react";

/** Handles the keys of a slider from 0 to `last`. @returns its new position, or null for another key */
export function handleSliderKey(event: KeyboardEvent, at: number, last: number): number | null {
  const positions: Record<string, number> = {
    ArrowLeft: at - 1,
    ArrowDown: at - 1,
    ArrowRight: at + 1,
    ArrowUp: at + 1,
    Home: 0,
    End: last,
  };
  const next = positions[event.key];
  if (next === undefined || event.altKey || event.metaKey) return null;
  event.preventDefault();
  return Math.max(0, Math.min(next, last));
}
