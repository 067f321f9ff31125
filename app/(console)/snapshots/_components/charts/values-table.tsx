"use client";

import { Link } from "#app/_ui/controls/link.tsx";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import type { Measure } from "#core/backup/snapshots/names.ts";
import { type ChartLane, measures } from "./lanes.ts";

/** The marks of the chart, newest first. */
export function ValuesTable({ lanes, measure }: { lanes: readonly ChartLane[]; measure: Measure }) {
  const rows = lanes
    .flatMap(({ name, marks }) => marks.map((mark) => ({ name, ...mark })))
    .sort((a, b) => b.atMs - a.atMs);
  const { title, format } = measures[measure];
  return (
    <DataTable
      label={title}
      density="compact"
      narrow
      rows={rows}
      rowKey={({ href }) => href}
      columns={[
        {
          head: "Time",
          sorted: "descending",
          className: "tn",
          cell: ({ href, atMs }) => (
            <Link href={href} prefetch={false} data-opens>
              <Time at={atMs} />
            </Link>
          ),
        },
        { head: "Datacenter", cell: ({ name }) => name },
        { head: "Type", cell: (mark) => mark.title },
        { head: title, numeric: true, cell: ({ value }) => format(value) },
      ]}
    />
  );
}
