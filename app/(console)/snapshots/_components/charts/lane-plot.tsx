"use client";

import { useRouter } from "next/navigation";
import { type KeyboardEvent, type MouseEvent, type ReactNode, useRef, useState } from "react";
import { handleSliderKey } from "#app/_ui/controls/slider-step.ts";
import { buildLinePath, findNearestMark, type Scale } from "#app/_ui/text/chart-math.ts";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import classes from "./charts.module.css";
import type { ChartLane } from "./lanes.ts";
import { ChartMarks } from "./marks.tsx";

type Props = {
  lane: ChartLane;
  label: string;
  x: Scale;
  y: Scale;
  width: number;
  height: number;
  /** The grid. */
  children: ReactNode;
};

/** Marks without a value are at the top. At the bottom, they would read as 0. */
const noValueY = 5;

/** A line with its marks. As a slider, it is one tab stop: arrows choose a mark, and Enter opens it. */
export function LanePlot({ lane, label, x, y, width, height, children }: Props) {
  const router = useRouter();
  const times = useTimeFormatters();
  const pointerType = useRef("");
  const [chosenHref, choose] = useState<string>();
  const marks = lane.marks.map((mark) => ({
    ...mark,
    x: x(mark.atMs),
    y: mark.value === null ? noValueY : y(mark.value),
  }));
  const chosen = marks.find(({ href }) => href === chosenHref);
  const last = marks.length - 1;
  const at = chosen === undefined ? last : marks.indexOf(chosen);
  const current = marks[at];
  if (current === undefined) return null;
  const heading = `${current.title}, ${times.exact(current.atMs)}`;

  function findNearestMarkHref({ currentTarget, clientX, clientY }: MouseEvent): string | undefined {
    const box = currentTarget.getBoundingClientRect();
    return findNearestMark(marks, { x: clientX - box.left, y: clientY - box.top })?.href;
  }
  /** A finger can't hover, so its first tap shows the values. */
  function onClick(event: MouseEvent): void {
    const href = findNearestMarkHref(event);
    if (href !== undefined && (pointerType.current === "mouse" || href === chosenHref)) router.push(href);
    else choose(href);
  }
  function onKeyDown(event: KeyboardEvent): void {
    if (event.key === "Enter" && current !== undefined) router.push(current.href);
    if (event.key === "Escape") choose(undefined);
    const next = handleSliderKey(event, at, last);
    if (next !== null) choose(marks[next]?.href);
  }

  return (
    <div
      className={classes.plot}
      role="slider"
      tabIndex={0}
      aria-label={label}
      aria-valuemin={0}
      aria-valuemax={last}
      aria-valuenow={at}
      aria-valuetext={`${heading}. ${current.figures}`}
      aria-keyshortcuts="Enter"
      onPointerDown={(event) => {
        pointerType.current = event.pointerType;
      }}
      onPointerMove={(event) => event.pointerType === "mouse" && choose(findNearestMarkHref(event))}
      onPointerLeave={(event) => event.pointerType === "mouse" && choose(undefined)}
      onFocus={({ currentTarget }) => currentTarget.matches(":focus-visible") && choose(current.href)}
      onBlur={() => choose(undefined)}
      onClick={onClick}
      onKeyDown={onKeyDown}
    >
      <svg height={height} viewBox={`0 0 ${width} ${height}`} preserveAspectRatio="none" aria-hidden="true">
        {children}
        <path className={classes.line} d={buildLinePath(lane.line, x, y)} />
        <ChartMarks marks={marks} />
        {chosen && <circle className={classes.line} cx={chosen.x} cy={chosen.y} r={6.5} />}
      </svg>
      {chosen && (
        <div
          className={classes.tip}
          style={{ left: chosen.x, top: chosen.y + 12, translate: `${(-100 * chosen.x) / width}%` }}
        >
          <div className="med">{heading}</div>
          {chosen.figures}
        </div>
      )}
    </div>
  );
}
