"use client";

import { DataTable } from "#app/_ui/table/data-table.tsx";
import type { Bucket } from "#app/_ui/text/chart-math.ts";
import { formatBytes, formatNumber } from "#app/_ui/text/format.ts";
import { utcDate, utcMinute } from "#app/_ui/text/format-time.ts";
import { useNow } from "#app/_ui/text/time.tsx";
import { dayMs } from "#core/kernel/durations.ts";
import type { Lane } from "./lanes.ts";

/** The values of the size chart, newest first. */
export function SizesTable({ lanes }: { lanes: readonly Lane[] }) {
  const now = useNow(dayMs);
  const rows = lanes
    .flatMap((lane) => lane.points.map((point) => ({ name: lane.name, ...point })))
    .sort((a, b) => b.atMs - a.atMs);
  return (
    <DataTable
      label="Archive size"
      density="compact"
      narrow
      rows={rows}
      rowKey={({ name, atMs }) => `${name}-${atMs}`}
      columns={[
        {
          head: "Taken",
          sorted: "descending",
          className: "tn",
          cell: ({ atMs }) => `${utcDate(atMs, now)} ${utcMinute(atMs)}`,
        },
        { head: "Datacenter", cell: ({ name }) => name },
        { head: "Size", numeric: true, cell: ({ value }) => formatBytes(value) },
      ]}
    />
  );
}

/** The values of the bar chart, newest first. */
export function AdvanceTable({ buckets, widthMs }: { buckets: readonly Bucket[]; widthMs: number }) {
  const now = useNow(dayMs);
  return (
    <DataTable
      label="Raft index growth"
      density="compact"
      narrow
      rows={[...buckets].reverse()}
      rowKey={({ fromMs }) => fromMs}
      columns={[
        {
          head: "From",
          sorted: "descending",
          className: "tn",
          cell: ({ fromMs }) => `${utcDate(fromMs, now)} ${utcMinute(fromMs)}`,
        },
        { head: "To", className: "tn", cell: ({ fromMs }) => utcMinute(fromMs + widthMs) },
        { head: "Entries", numeric: true, cell: ({ advance }) => formatNumber(Math.round(advance)) },
      ]}
    />
  );
}
