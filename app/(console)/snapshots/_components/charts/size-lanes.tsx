"use client";

import { type PointerEvent, useState } from "react";
import {
  extent,
  linearScale,
  linePath,
  nearestPoint,
  type Point,
  type Scale,
  timeTicks,
} from "#app/_ui/text/chart-math.ts";
import { formatBytes, formatBytesChange } from "#app/_ui/text/format.ts";
import { Time, useTimes } from "#app/_ui/text/time.tsx";
import { dayMs } from "#core/kernel/durations.ts";
import classes from "./charts.module.css";
import type { Lane, Span } from "./lanes.ts";

const plotHeight = 64;
/** Shared by up to three lanes. */
const lanesHeight = 45;
/** Fits `27 Dec 12:00 CEST`. */
const tickWidth = 124;
const top = 3;
const left = 116;
const right = 132;
const seriesClasses = [classes.s0, classes.s1, classes.s2];

type Props = { lanes: Lane[]; span: Span; width: number };

/** Archive sizes, one lane per datacenter, each with its own scale. */
export function SizeLanes({ lanes, span, width }: Props) {
  const times = useTimes();
  const [hover, setHover] = useState<{ lane: Lane; point: Point } | null>(null);
  const x = linearScale([span.fromMs, span.toMs], [left, width - right]);
  const laneHeight = lanesHeight / Math.max(1, lanes.length);
  const bottom = top + lanesHeight;
  const ticks = timeTicks(
    span.fromMs,
    span.toMs,
    Math.max(2, (width - left - right) / tickWidth),
    times.zone,
  );

  function onMove(event: PointerEvent<SVGSVGElement>) {
    const box = event.currentTarget.getBoundingClientRect();
    const lane = lanes[Math.floor((event.clientY - box.top - top) / laneHeight)];
    const share = (event.clientX - box.left - left) / (width - left - right);
    const point = lane ? nearestPoint(lane.points, span.fromMs + share * (span.toMs - span.fromMs)) : null;
    setHover(lane && point ? { lane, point } : null);
  }

  return (
    <>
      <svg
        className={classes.chart}
        viewBox={`0 0 ${width} ${plotHeight}`}
        role="img"
        aria-label={describeLanes(lanes)}
        onPointerMove={onMove}
        onPointerLeave={() => setHover(null)}
      >
        {ticks.at.map((at) => (
          <g key={at}>
            <path className={classes.grid} d={`M${x(at).toFixed(1)} ${top}V${bottom}`} />
            <text x={x(at).toFixed(1)} y={bottom + 12} textAnchor="middle">
              {ticks.stepMs < dayMs ? times.short(at) : times.date(at)}
            </text>
          </g>
        ))}
        {lanes.map((lane, i) => (
          <LaneLine
            key={lane.key}
            lane={lane}
            order={i}
            laneHeight={laneHeight}
            x={x}
            width={width}
            hover={hover?.lane === lane ? hover.point : null}
          />
        ))}
      </svg>
      {hover && <PointTip {...hover} leftPx={x(hover.point.atMs)} width={width} />}
    </>
  );
}

type TipProps = { lane: Lane; point: Point; leftPx: number; width: number };

/** The tooltip at the pointer. It changes sides to stay inside the chart. */
function PointTip({ lane, point, leftPx, width }: TipProps) {
  const side = leftPx > width / 2 ? { right: width - leftPx + 12 } : { left: leftPx + 12 };
  return (
    <div className={classes.tip} style={side} aria-hidden>
      {lane.name} {formatBytes(point.value)}
      <br />
      <Time at={point.atMs} as="short" className="t3" />
    </div>
  );
}

type LaneProps = {
  lane: Lane;
  order: number;
  laneHeight: number;
  x: Scale;
  width: number;
  hover: Point | null;
};

function LaneLine({ lane, order, laneHeight, x, width, hover }: LaneProps) {
  const y0 = top + order * laneHeight;
  const middle = y0 + laneHeight / 2;
  const y = linearScale(laneDomain(lane), [y0 + laneHeight - 3, y0 + 3]);
  const first = lane.points[0];
  const last = lane.points.at(-1);
  const near = (ms: number): number => {
    const point = nearestPoint(lane.points, ms);
    return point ? y(point.value) : middle;
  };
  return (
    <g className={seriesClasses[order % seriesClasses.length]}>
      <text className={classes.label} x={left - 10} y={middle + 4} textAnchor="end">
        {shorten(lane.name)}
        <title>{lane.name}</title>
      </text>
      <path className={classes.line} d={linePath(lane.points, x, y)} />
      {last && lane.points.length === 1 && (
        <circle className={classes.dot} cx={x(last.atMs)} cy={y(last.value)} r={3.5} />
      )}
      {lane.staleAt.map((ms) => (
        <StaleMark key={ms} cx={x(ms)} cy={near(ms)} />
      ))}
      {lane.failedAt.map((ms) => (
        <FailedMark key={ms} cx={x(ms)} cy={near(ms)} />
      ))}
      {hover && <circle className={classes.dot} cx={x(hover.atMs)} cy={y(hover.value)} r={4} />}
      {first && last && (
        <>
          <text className={classes.label} x={width - right + 10} y={middle + 4}>
            {formatBytes(last.value)}
          </text>
          {lane.points.length > 1 && (
            <text x={width - 4} y={middle + 4} textAnchor="end">
              {formatBytesChange(last.value - first.value, { of: last.value })}
            </text>
          )}
        </>
      )}
    </g>
  );
}

export function StaleMark({ cx, cy }: { cx: number; cy: number }) {
  const d = `M${cx.toFixed(1)} ${(cy - 4.5).toFixed(1)}l4.5 4.5l-4.5 4.5l-4.5-4.5z`;
  return <path d={d} fill="var(--surface)" stroke="var(--warn-solid)" strokeWidth={1.75} />;
}

export function FailedMark({ cx, cy }: { cx: number; cy: number }) {
  const d = `M${(cx - 3.5).toFixed(1)} ${(cy - 3.5).toFixed(1)}l7 7m0 -7l-7 7`;
  return (
    <g strokeLinecap="round" fill="none">
      <path d={d} stroke="var(--surface)" strokeWidth={5} />
      <path d={d} stroke="var(--bad-solid)" strokeWidth={2} />
    </g>
  );
}

/** Covers at least 1 % of the size, so that a change of a few bytes doesn't look steep. */
function laneDomain(lane: Lane): [number, number] {
  const [low, high] = extent(lane.points.map((point) => point.value));
  const missing = high * 0.01 - (high - low);
  return missing > 0 ? [low - missing / 2, high + missing / 2] : [low, high];
}

const shorten = (name: string): string => (name.length > 16 ? `…${name.slice(-15)}` : name);

function describeLanes(lanes: readonly Lane[]): string {
  const words = lanes.map((lane) => {
    const first = lane.points[0];
    const last = lane.points.at(-1);
    const marks = [
      lane.staleAt.length > 0 ? `stale on ${lane.staleAt.length} days` : "",
      lane.failedAt.length > 0 ? `failed on ${lane.failedAt.length} days` : "",
    ].filter((part) => part !== "");
    const sizes = first && last ? [`from ${formatBytes(first.value)} to ${formatBytes(last.value)}`] : [];
    return `${lane.name} ${[...sizes, ...marks].join(", ")}`;
  });
  return `Archive size per datacenter, each on its own scale: ${words.join("; ")}`;
}
