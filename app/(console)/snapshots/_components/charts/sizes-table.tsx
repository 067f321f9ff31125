"use client";

import { DataTable } from "#app/_ui/table/data-table.tsx";
import { formatBytes } from "#app/_ui/text/format.ts";
import { useTimes } from "#app/_ui/text/time.tsx";
import type { Lane } from "./lanes.ts";

/** The values of the size chart, newest first. */
export function SizesTable({ lanes }: { lanes: readonly Lane[] }) {
  const times = useTimes();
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
          cell: ({ atMs }) => times.short(atMs),
        },
        { head: "Datacenter", cell: ({ name }) => name },
        { head: "Size", numeric: true, cell: ({ value }) => formatBytes(value) },
      ]}
    />
  );
}
