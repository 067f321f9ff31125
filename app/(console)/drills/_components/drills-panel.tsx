"use client";

import { EmptyJobList } from "#app/_ui/lists/empty-job-list.tsx";
import { createStartTimeColumn, datacenterColumn } from "#app/_ui/lists/job-columns.tsx";
import { PagedTable } from "#app/_ui/lists/paged-table.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { formatDuration } from "#app/_ui/text/format.ts";
import type { DrillPage, DrillRow } from "#core/restore/drills/contract.ts";
import { drillPhaseLabels, toDrillBadge } from "../_lib/drill-text.ts";

type Props = { page: DrillPage; cursor: string | null; onCursor: (cursor: string | null) => void };

const columns: readonly TableColumn<DrillRow>[] = [
  { head: "State", phone: "value", cell: (row) => <State row={row} /> },
  createStartTimeColumn("Started", (row) => ({
    at: row.startedAt,
    href: `/drills/${row.id}`,
    name: `drill of snapshot ${row.snapshotId}`,
  })),
  { head: "Snapshot", className: "mono", cell: ({ snapshotId }) => snapshotId },
  datacenterColumn,
  {
    head: "Duration",
    numeric: true,
    cell: ({ durationMs }) => (durationMs === null ? null : formatDuration(durationMs)),
  },
  { head: "Consul", cell: renderConsulVersion },
  {
    head: "By",
    className: "t2",
    cell: ({ trigger, byName }) => (trigger === "schedule" ? "Schedule" : byName),
  },
];

export function DrillsPanel(props: Props) {
  return (
    <PagedTable
      label="Drills"
      {...props}
      columns={columns}
      empty={
        <EmptyJobList title="No restore drills yet">
          A drill proves that a snapshot can be restored. Open a snapshot and choose Run drill, or schedule
          drills.
        </EmptyJobList>
      }
    />
  );
}

function State({ row: { state, phase } }: { row: DrillRow }) {
  const { name, word } = toDrillBadge(state);
  return (
    <StateText
      state={name}
      word={word}
      detail={state === "running" && drillPhaseLabels[phase].toLowerCase()}
    />
  );
}

/** Adds the snapshot's Consul version if the drill used another. */
function renderConsulVersion({ consulVersion, sameVersion, snapshotVersion }: DrillRow) {
  if (consulVersion === null) return null;
  return (
    <>
      {consulVersion}
      {sameVersion === false && <span className="c-warn"> (snapshot: {snapshotVersion})</span>}
    </>
  );
}
