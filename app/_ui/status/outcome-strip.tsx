"use client";
import { type KeyboardEvent, type MouseEvent, useState } from "react";
import { handleSliderKey } from "../controls/slider-step.ts";
import { useTimeFormatters } from "../text/time.tsx";
import css from "./outcome-strip.module.css";

/** `none`: nothing happened and nothing was scheduled. */
export type DayOutcome = "good" | "stale" | "overdue" | "failed" | "missing" | "none";

export type StripCell = {
  key: string;
  outcome: DayOutcome;
  at: string;
  /** Follows the time in the tooltip. */
  text: string;
};

type Props = {
  /** Oldest first. */
  cells: readonly StripCell[];
  /** The accessible name: "dc1, last 30 days". */
  label: string;
  /** Makes it a time axis of the full width, with room for this many cells. */
  columns?: number;
};

/**
 * One cell per event, with a shape and a color. It is a slider: the Tab key stops once, and arrow keys move inside. A
 * fleet has thousands of cells, so they have no labels or handlers of their own.
 */
export function OutcomeStrip({ cells, label, columns }: Props) {
  const [activeIndex, setShown] = useState<number | null>(null);
  const { short } = useTimeFormatters();
  const last = cells.length - 1;
  const at = Math.min(activeIndex ?? last, last);
  const cell = cells[at];
  if (cell === undefined) return null;
  function moveTipByKey(event: KeyboardEvent): void {
    if (event.key === "Escape") setShown(null);
    const next = handleSliderKey(event, at, last);
    if (next !== null) setShown(next);
  }
  function showHoveredCell({ currentTarget, target }: MouseEvent): void {
    const index = target instanceof Element ? [...currentTarget.children].indexOf(target) : -1;
    if (index >= 0) setShown(index);
  }
  return (
    <div className={css.wrap}>
      <div
        className={columns === undefined ? css.days : `${css.days} ${css.axis}`}
        style={
          columns === undefined ? undefined : { gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))` }
        }
        role="slider"
        tabIndex={0}
        aria-label={label}
        aria-valuemin={0}
        aria-valuemax={last}
        aria-valuenow={at}
        aria-valuetext={`${short(cell.at)}: ${cell.text}`}
        onMouseOver={showHoveredCell}
        onMouseLeave={() => setShown(null)}
        onFocus={() => setShown(at)}
        onBlur={() => setShown(null)}
        onKeyDown={moveTipByKey}
      >
        {cells.map(({ key, outcome }, index) => (
          <i key={key} data-outcome={outcome} data-shown={index === activeIndex || undefined}>
            {outcome === "failed" && <Cross />}
          </i>
        ))}
      </div>
      {activeIndex !== null && (
        <div role="tooltip" className={css.tip} style={computeTipPosition(at, columns ?? cells.length)}>
          <b className="med">{short(cell.at)}</b> {cell.text}
        </div>
      )}
    </div>
  );
}

function Cross() {
  return (
    <svg viewBox="0 0 7 7" aria-hidden="true">
      <path d="M1 1l5 5M6 1L1 6" />
    </svg>
  );
}

/** Over its cell, but never past the ends of the strip. */
function computeTipPosition(index: number, count: number) {
  const share = (index + 0.5) / count;
  return { left: `${share * 100}%`, transform: `translateX(-${share * 100}%)` };
}
