"use client";

import { ActionIcon } from "@mantine/core";
import { IconChartLine, IconTable } from "@tabler/icons-react";
import { lazy, type ReactNode, Suspense, useMemo, useRef, useState } from "react";
import { useWidth } from "#app/_client/use-width.ts";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { advanceBuckets, bucketWidthMs } from "#app/_ui/text/chart-math.ts";
import { useNow } from "#app/_ui/text/time.tsx";
import type { SnapshotCharts } from "#core/backup/snapshots/contract.ts";
import { chartDays } from "#core/backup/snapshots/names.ts";
import { dayMs, hourMs, minuteMs } from "#core/kernel/durations.ts";
import type { HistoryFilters } from "../../_lib/filters.ts";
import { parseRange } from "../../_lib/range.ts";
import classes from "./charts.module.css";
import { IndexAdvance } from "./index-advance.tsx";
import { type Lane, toLanes } from "./lanes.ts";
import type { Span } from "./plot.tsx";
import { FailedMark, SizeLanes, StaleMark } from "./size-lanes.tsx";

const SizesTable = lazy(() =>
  import("./chart-tables.tsx").then((module) => ({ default: module.SizesTable })),
);
const AdvanceTable = lazy(() =>
  import("./chart-tables.tsx").then((module) => ({ default: module.AdvanceTable })),
);

type Props = { charts: SnapshotCharts | undefined; filters: HistoryFilters };

/** The width of half a panel before it is measured, used by the server. */
const usualWidth = 560;

/** Size and raft index over time. Of the filters, only datacenter and time apply. */
export function ChartsPanel({ charts, filters }: Props) {
  // The end of the current minute, to include the latest snapshots.
  const now = useNow(minuteMs) + minuteMs;
  const { lanes, span } = useMemo(() => plan(charts?.charted ?? [], filters, now), [charts, filters, now]);
  if (lanes.every((lane) => lane.points.length < 2)) return null;
  return (
    <Panel className={classes.panel} aria-label="Charts">
      <SizeHalf lanes={lanes} span={span} matching={charts?.matching ?? 0} />
      <AdvanceHalf lanes={lanes} span={span} />
    </Panel>
  );
}

/** The time range of the filter, or else the last 14 days, starting at the first snapshot. */
function plan(
  datacenters: SnapshotCharts["charted"],
  filters: HistoryFilters,
  now: number,
): { lanes: Lane[]; span: Span } {
  const range = parseRange(filters.taken, now);
  const toMs = Math.min(now, range?.toMs ?? now);
  const wanted = { fromMs: range?.fromMs ?? now - chartDays * dayMs, toMs };
  const lanes = toLanes(datacenters, wanted);
  const first = Math.min(...lanes.flatMap((lane) => lane.points[0]?.atMs ?? []), toMs - 10 * minuteMs);
  return { lanes, span: { fromMs: Math.max(wanted.fromMs, first), toMs } };
}

function SizeHalf({ lanes, span, matching }: { lanes: Lane[]; span: Span; matching: number }) {
  const hasStale = lanes.some((lane) => lane.staleAt.length > 0);
  const hasFailed = lanes.some((lane) => lane.failedAt.length > 0);
  const caption =
    matching > lanes.length
      ? `${lanes.length} of ${matching} datacenters, each on its own scale`
      : "each on its own scale";
  return (
    <Half
      title="Archive size"
      caption={lanes.length > 1 ? caption : ""}
      keys={
        <>
          {hasStale && (
            <span className={classes.key}>
              <svg width="11" height="11" viewBox="0 0 11 11" aria-hidden="true">
                <StaleMark cx={5.5} cy={5.5} />
              </svg>
              stale
            </span>
          )}
          {hasFailed && (
            <span className={classes.key}>
              <svg width="11" height="11" viewBox="0 0 11 11" aria-hidden="true">
                <FailedMark cx={5.5} cy={5.5} />
              </svg>
              failed
            </span>
          )}
        </>
      }
      table={<SizesTable lanes={lanes} />}
    >
      {(width) => <SizeLanes lanes={lanes} span={span} width={width} />}
    </Half>
  );
}

function AdvanceHalf({ lanes, span }: { lanes: Lane[]; span: Span }) {
  // The datacenter with the most data, unless the filter selects one.
  const lane = lanes.reduce<Lane | undefined>(
    (best, one) => (best === undefined || one.raft.length > best.raft.length ? one : best),
    undefined,
  );
  const widthMs = bucketWidthMs(span.toMs - span.fromMs);
  const aligned = { fromMs: Math.floor(span.fromMs / widthMs) * widthMs, toMs: span.toMs };
  if (!lane || lane.raft.length < 2) {
    return (
      <section className={classes.half} aria-label="Raft index growth">
        <div className={classes.head}>
          <h2 className="fs12 med">Raft index growth</h2>
        </div>
        <div className={classes.none}>Needs at least two snapshots of the same datacenter.</div>
      </section>
    );
  }
  const buckets = advanceBuckets(lane.raft, aligned.fromMs, aligned.toMs, widthMs);
  const words = `per ${widthWords(widthMs)}`;
  return (
    <Half
      title="Raft index growth"
      caption={`${lane.name}, ${words}`}
      table={<AdvanceTable buckets={buckets} widthMs={widthMs} />}
    >
      {(width) => (
        <IndexAdvance
          name={lane.name}
          buckets={buckets}
          widthMs={widthMs}
          widthWords={words}
          span={aligned}
          width={width}
        />
      )}
    </Half>
  );
}

type HalfProps = {
  title: string;
  caption: string;
  keys?: ReactNode;
  table: ReactNode;
  children: (width: number) => ReactNode;
};

/** A chart with its title, and the same values as an accessible table. */
function Half({ title, caption, keys, table, children }: HalfProps) {
  const ref = useRef<HTMLDivElement>(null);
  const width = useWidth(ref);
  const [asTable, setAsTable] = useState(false);
  return (
    <section className={classes.half} aria-label={title}>
      <div className={classes.head}>
        <h2 className="fs12 med">{title}</h2>
        <span className={classes.caption}>{caption}</span>
        <span className={classes.grow} />
        {!asTable && keys}
        <ActionIcon
          size="xs"
          className={classes.toggle}
          aria-pressed={asTable}
          aria-label={`Show ${title.toLowerCase()} as a ${asTable ? "chart" : "table"}`}
          onClick={() => setAsTable(!asTable)}
        >
          {asTable ? <IconChartLine size={14} aria-hidden /> : <IconTable size={14} aria-hidden />}
        </ActionIcon>
      </div>
      <div ref={ref} className={asTable ? classes.tableWrap : classes.plot}>
        {asTable ? <Suspense>{table}</Suspense> : children(width || usualWidth)}
      </div>
    </section>
  );
}

function widthWords(ms: number): string {
  if (ms < hourMs) return `${ms / minuteMs} min`;
  return ms < 24 * hourMs ? `${ms / hourMs} h` : `${ms / (24 * hourMs)} d`;
}
