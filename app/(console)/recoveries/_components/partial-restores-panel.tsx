"use client";

import { datacenterColumn, startColumn, stateColumn } from "#app/_ui/lists/job-columns.tsx";
import { NothingYet } from "#app/_ui/lists/nothing-yet.tsx";
import { PagedTable } from "#app/_ui/lists/paged-table.tsx";
import type { Column } from "#app/_ui/table/column.ts";
import type { PartialRestore, PartialRestorePage } from "#core/restore/partial/contract.ts";
import {
  keyTextOf,
  partialRestoreState,
  partialRestoreVerdict,
  selectionWords,
} from "../_lib/partial-restore-words.ts";

/** `checkout/… and 2 more` */
function partWords({ selections }: PartialRestore): string {
  const [first, ...rest] = selections;
  if (first === undefined) return "";
  const words = selectionWords(first, keyTextOf);
  return rest.length === 0 ? words : `${words} and ${rest.length} more`;
}

const columns: readonly Column<PartialRestore>[] = [
  stateColumn(({ state }) => partialRestoreState(state)),
  startColumn("Planned", (row) => ({
    at: row.plannedAt,
    href: `/recoveries/${row.id}`,
    name: `partial restore of ${row.datacenter}`,
  })),
  { ...datacenterColumn, head: "Target" },
  {
    head: "Selection",
    phone: "line",
    cell: (row) => (
      <bdi
        className="mono"
        style={{ display: "block", maxWidth: 240, whiteSpace: "normal", overflowWrap: "anywhere" }}
      >
        {partWords(row)}
      </bdi>
    ),
  },
  { head: "Result", className: "t2", phone: "line", cell: partialRestoreVerdict },
  { head: "Snapshot", className: "mono", cell: ({ snapshotId }) => snapshotId },
  { head: "Started by", className: "t2", cell: ({ byName }) => byName },
];

type Props = { page: PartialRestorePage; cursor: string | null; onCursor: (cursor: string | null) => void };

export function PartialRestoresPanel(props: Props) {
  return (
    <PagedTable
      label="Partial restores"
      {...props}
      columns={columns}
      empty={
        <NothingYet title="No partial restores yet">
          To restore a single key, folder or record without changing anything else, open a snapshot, find it
          and choose Restore.
        </NothingYet>
      }
    />
  );
}
