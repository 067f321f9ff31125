"use client";

import { ActionIcon } from "@mantine/core";
import { IconChartLine, IconTable } from "@tabler/icons-react";
import { lazy, Suspense, useMemo, useRef, useState } from "react";
import { useWidth } from "#app/_client/use-width.ts";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { useNow } from "#app/_ui/text/time.tsx";
import type { SnapshotCharts } from "#core/backup/snapshots/contract.ts";
import { chartDays } from "#core/backup/snapshots/names.ts";
import { dayMs, minuteMs } from "#core/kernel/durations.ts";
import type { HistoryFilters } from "../../_lib/filters.ts";
import { parseRange } from "../../_lib/range.ts";
import classes from "./charts.module.css";
import { type Lane, type Span, toLanes } from "./lanes.ts";
import { FailedMark, SizeLanes, StaleMark } from "./size-lanes.tsx";

const SizesTable = lazy(() => import("./sizes-table.tsx").then((module) => ({ default: module.SizesTable })));

type Props = { charts: SnapshotCharts | undefined; filters: HistoryFilters };

/** The width of the chart before it is measured, used by the server. */
const usualWidth = 1_000;

/** The size of archives over time. Of the filters, only datacenter and time apply. */
export function ChartsPanel({ charts, filters }: Props) {
  // The end of the current minute, to include the latest snapshots.
  const now = useNow(minuteMs) + minuteMs;
  const { lanes, span } = useMemo(() => plan(charts?.charted ?? [], filters, now), [charts, filters, now]);
  if (lanes.every((lane) => lane.points.length < 2)) return null;
  return <SizePanel lanes={lanes} span={span} matching={charts?.matching ?? 0} />;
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

/** The chart beside its title, or the same values as a table. */
function SizePanel({ lanes, span, matching }: { lanes: Lane[]; span: Span; matching: number }) {
  const ref = useRef<HTMLDivElement>(null);
  const width = useWidth(ref);
  const [asTable, setAsTable] = useState(false);
  return (
    <Panel className={classes.panel} aria-label="Archive size">
      <div className={classes.head}>
        <h2 className="fs12 med">Archive size</h2>
        {lanes.length > 1 && (
          <span>
            {matching > lanes.length
              ? `${lanes.length} of ${matching} datacenters`
              : "each chart has its own scale"}
          </span>
        )}
        {!asTable && (
          <span className="row">
            {lanes.some((lane) => lane.staleAt.length > 0) && <Key mark={StaleMark} word="stale" />}
            {lanes.some((lane) => lane.failedAt.length > 0) && <Key mark={FailedMark} word="failed" />}
          </span>
        )}
      </div>
      <div ref={ref} className={asTable ? classes.tableWrap : classes.plot}>
        {asTable ? (
          <Suspense>
            <SizesTable lanes={lanes} />
          </Suspense>
        ) : (
          <SizeLanes lanes={lanes} span={span} width={width || usualWidth} />
        )}
      </div>
      <ActionIcon
        size="xs"
        className={classes.toggle}
        aria-pressed={asTable}
        aria-label={`Show archive size as a ${asTable ? "chart" : "table"}`}
        onClick={() => setAsTable(!asTable)}
      >
        {asTable ? <IconChartLine size={14} aria-hidden /> : <IconTable size={14} aria-hidden />}
      </ActionIcon>
    </Panel>
  );
}

function Key({ mark: Mark, word }: { mark: typeof StaleMark; word: string }) {
  return (
    <span className={classes.key}>
      <svg width="11" height="11" viewBox="0 0 11 11" aria-hidden="true">
        <Mark cx={5.5} cy={5.5} />
      </svg>
      {word}
    </span>
  );
}
