"use client";
import { type KeyboardEvent, useId, useRef, useState } from "react";
import css from "./outcome-strip.module.css";

/** `none`: nothing happened and nothing was scheduled. */
export type DayOutcome = "good" | "stale" | "overdue" | "failed" | "missing" | "none";

export type StripCell = {
  key: string;
  outcome: DayOutcome;
  /** `Thu 23 Jul` */
  title: string;
  /** The tooltip. */
  text: string;
  /** The same for screen readers. */
  spoken: string;
};

type Props = {
  /** Oldest first. */
  cells: readonly StripCell[];
  /** Whose these are: "dc1, last 30 days". */
  label: string;
};

/**
 * One cell per event, with a shape and a color. The Tab key stops once, arrow keys move inside, and all cells share a
 * tooltip. If the page has room, add a text summary.
 */
export function OutcomeStrip({ cells, label }: Props) {
  const [shown, setShown] = useState<number | null>(null);
  const [stop, setStop] = useState(cells.length - 1);
  const elements = useRef<(HTMLSpanElement | null)[]>([]);
  const tipId = useId();
  const cell = shown === null ? undefined : cells[shown];
  const move = (event: KeyboardEvent, index: number) => {
    if (event.key === "Escape") setShown(null);
    const target = nextIndex(event.key, index, cells.length);
    if (target === null) return;
    event.preventDefault();
    setStop(target);
    elements.current[target]?.focus();
  };
  return (
    <div className={css.wrap}>
      <ol className={css.days} aria-label={label}>
        {cells.map((each, index) => (
          <li key={each.key} className={css.slot}>
            <span
              ref={(element) => {
                elements.current[index] = element;
              }}
              role="img"
              tabIndex={index === Math.min(stop, cells.length - 1) ? 0 : -1}
              aria-label={`${each.title}: ${each.spoken}`}
              aria-describedby={shown === index ? tipId : undefined}
              className={css.cell}
              data-outcome={each.outcome}
              onMouseEnter={() => setShown(index)}
              onMouseLeave={() => setShown(null)}
              onFocus={() => {
                setShown(index);
                setStop(index);
              }}
              onBlur={() => setShown(null)}
              onKeyDown={(event) => move(event, index)}
            >
              {each.outcome === "failed" && <Cross />}
            </span>
          </li>
        ))}
      </ol>
      {cell !== undefined && shown !== null && (
        <div id={tipId} role="tooltip" className={css.tip} style={tipPosition(shown, cells.length)}>
          <b className="med">{cell.title}</b> {cell.text}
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
function tipPosition(index: number, count: number) {
  const share = (index + 0.5) / count;
  if (share < 0.25) return { left: 0 };
  if (share > 0.75) return { right: 0 };
  return { left: `${share * 100}%`, transform: "translateX(-50%)" };
}

function nextIndex(key: string, index: number, count: number): number | null {
  if (key === "ArrowRight") return Math.min(count - 1, index + 1);
  if (key === "ArrowLeft") return Math.max(0, index - 1);
  if (key === "Home") return 0;
  if (key === "End") return count - 1;
  return null;
}
