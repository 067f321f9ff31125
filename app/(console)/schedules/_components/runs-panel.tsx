"use client";
import { Link } from "#app/_ui/controls/link.tsx";
import { createStateColumn, datacenterColumn } from "#app/_ui/lists/job-columns.tsx";
import { PagedTable } from "#app/_ui/lists/paged-table.tsx";
import type { Column } from "#app/_ui/table/column.ts";
import { Ago, Time } from "#app/_ui/text/time.tsx";
import type { ScheduleRun, ScheduleRunPage } from "#core/backup/schedules/contract.ts";
import { pluralize } from "#core/kernel/words.ts";
import { runState } from "../_lib/run-words.ts";

type Props = { page: ScheduleRunPage; cursor: string | null; onCursor: (cursor: string | null) => void };

/** All scheduled runs, with or without a snapshot. */
export function RunsPanel(props: Props) {
  return <PagedTable label="Run history" {...props} columns={columns} />;
}

/** Details of a run besides its state. */
function describeRunDetails({ attempts, times, text }: ScheduleRun): string {
  const tried = attempts === 0 ? "" : `${pluralize(attempts + 1, "attempt")}.`;
  const missed = times === 1 ? "" : `${times} times in a row.`;
  return [tried, missed, text ?? ""].filter((part) => part !== "").join(" ");
}

const columns: readonly Column<ScheduleRun>[] = [
  createStateColumn(({ state }) => runState(state)),
  {
    head: "Due",
    sorted: "descending",
    className: "tn",
    phone: "side",
    cell: ({ dueAt }) => (
      <>
        <Time at={dueAt} as="short" /> <Ago at={dueAt} className="t3" />
      </>
    ),
  },
  datacenterColumn,
  {
    head: "Snapshot",
    className: "mono",
    cell: ({ snapshotId }) =>
      snapshotId && (
        <Link href={`/snapshots/${snapshotId}`} prefetch={false} data-opens>
          {snapshotId}
        </Link>
      ),
  },
  { head: "Details", className: "t2", wraps: true, phone: "line", cell: describeRunDetails },
];
