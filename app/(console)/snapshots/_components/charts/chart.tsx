"use client";

import { useRef } from "react";
import { useWidth } from "#app/_client/browser/use-width.ts";
import { computeTimeTicks, createLinearScale, findMinMax } from "#app/_ui/text/chart-math.ts";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import { isDayStart } from "#app/_ui/text/time-range.ts";
import type { Measure } from "#core/backup/snapshots/names.ts";
import { formatUtcMinute } from "#core/kernel/text/time-text.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import classes from "./charts.module.css";
import { LanePlot } from "./lane-plot.tsx";
import { type ChartLane, measures } from "./lanes.ts";
import { computeValueTicks, createLogSizeScale } from "./value-axis.ts";

/** `untilMs` is the end of the filter's period, or now. The axis runs on to it, so that a lack of snapshots shows. */
type Props = { lanes: readonly ChartLane[]; measure: Measure; untilMs: number; isExpanded: boolean };

/** The width of a lane before it is measured. */
const usualWidth = 800;
/** Fits `12:00 UTC+5:30`. */
const tickWidth = 100;
/** WCAG's minimum height of a click target. */
const targetHeight = 24;

/** One lane for each datacenter, with its own scale, above a shared time axis. */
export function SnapshotTrendChart({ lanes, measure, untilMs, isExpanded }: Props) {
  const times = useTimeFormatters();
  const axis = useRef<HTMLDivElement>(null);
  const width = useWidth(axis) || usualWidth;
  const height = isExpanded ? 48 + 132 / lanes.length : Math.max(targetHeight, 48 / lanes.length);
  const span = findMinMax([
    untilMs - 2 * minuteMs,
    untilMs,
    ...lanes.flatMap(({ marks }) => marks.map(({ atMs }) => atMs)),
  ]);
  const x = createLinearScale(span, [6, width - 6]);
  const { at: moments } = computeTimeTicks(...span, Math.max(3, width / tickWidth), times.zone);
  const { title, format } = measures[measure];
  return (
    <div className={classes.chart}>
      {lanes.map((lane) => {
        const ticks = isExpanded ? computeValueTicks(lane.points, measure) : [];
        const y = isExpanded
          ? createLinearScale(findMinMax(ticks.map(({ value }) => value)), [height - 6, 16])
          : createLogSizeScale(lane.points, [height - 4, 5]);
        const grid = [
          ...moments.map((atMs) => `M${x(atMs).toFixed(1)} 0V${height}`),
          ...ticks.map(({ value }) => `M0 ${y(value).toFixed(1)}H${width}`),
        ];
        const last = lane.points.at(-1);
        const highest = format(findMinMax(lane.points.map(({ value }) => value))[1]);
        const course = last ? `latest ${format(last.value)}, highest ${highest}` : "no values";
        return (
          <div key={lane.key} className={classes.lane}>
            <span className={`trunc-start ${classes.name}`} title={lane.name}>
              <bdi>{lane.name}</bdi>
            </span>
            <span className={classes.course}>
              {!isExpanded && last ? (
                <>
                  <b>{format(last.value)}</b>
                  max {highest}
                </>
              ) : (
                course
              )}
            </span>
            <LanePlot
              lane={lane}
              label={`${title} of ${lane.name}, ${course}`}
              x={x}
              y={y}
              width={width}
              height={height}
            >
              <path className={classes.grid} d={grid.join("")} />
              {ticks.map(({ value, label }) => (
                <text key={value} x={-8} y={y(value) + 4} textAnchor="end">
                  {label}
                </text>
              ))}
            </LanePlot>
          </div>
        );
      })}
      <div ref={axis} className={classes.axis} aria-hidden>
        {moments.map((atMs) => (
          <span key={atMs} style={{ left: `${(100 * x(atMs)) / width}%` }}>
            {isDayStart(atMs, times)
              ? times.date(atMs)
              : `${formatUtcMinute(times.zone.toLocal(atMs))} ${times.zoneName(atMs)}`}
          </span>
        ))}
      </div>
    </div>
  );
}
