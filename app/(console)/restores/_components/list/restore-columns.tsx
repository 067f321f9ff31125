import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { createStartTimeColumn, createStateColumn, datacenterColumn } from "#app/_ui/lists/job-columns.tsx";
import { describeForeignSource } from "#app/_ui/restores/foreign-source.ts";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { formatDuration } from "#app/_ui/text/format.ts";
import { PartialRestoreSummary, toPartialRestoreBadge } from "#app/(console)/recoveries/index.ts";
import type { RestoreRow } from "#core/restore/full/contract.ts";
import type { PartialRestore } from "#core/restore/partial/contract.ts";
import { RestorePointCell, RestoreStateCell } from "./restore-cells.tsx";

export type ListedRestore = RestoreRow | PartialRestore;

export const isPartialRestoreRow = (row: ListedRestore): row is PartialRestore => "plannedAt" in row;
/** The time by which the server sorts its lists. */
export const getRestoreCreationTime = (row: ListedRestore): string =>
  isPartialRestoreRow(row) ? row.plannedAt : row.startedAt;

function describeRestoreType(row: ListedRestore): string {
  if (isPartialRestoreRow(row)) return "Partial restore";
  return row.returnOf === null ? "Full restore" : "Rollback";
}

const started = createStartTimeColumn<ListedRestore>("Started", (row) => ({
  at: (isPartialRestoreRow(row) ? row.appliedAt : null) ?? getRestoreCreationTime(row),
  href: `${isPartialRestoreRow(row) ? "/recoveries" : "/restores"}/${row.id}`,
  name: `${isPartialRestoreRow(row) ? "partial restore" : "restore"} of ${formatDatacenterLabel(row)}`,
}));
const partialState = createStateColumn<PartialRestore>(({ state, requestState }) =>
  toPartialRestoreBadge(state, requestState),
);

export const restoreColumns: readonly TableColumn<ListedRestore>[] = [
  {
    head: "State",
    phone: "value",
    cell: (row) => (isPartialRestoreRow(row) ? partialState.cell(row) : <RestoreStateCell row={row} />),
  },
  {
    ...started,
    cell: (row) => (
      <>
        {isPartialRestoreRow(row) && row.appliedAt === null && <span className="t3">planned </span>}
        {started.cell(row)}
      </>
    ),
  },
  datacenterColumn,
  { head: "Type", phone: "value", cell: describeRestoreType },
  {
    head: "Contents",
    phone: "line",
    wraps: true,
    cell: (row) => (isPartialRestoreRow(row) ? <PartialSummary row={row} /> : <FullSummary row={row} />),
  },
  { head: "Reason", className: "t2", phone: "line", wraps: true, cell: ({ reason }) => reason },
  { head: "By", className: "t2", phone: "value", cell: (row) => <Users row={row} /> },
];

function Users({ row }: { row: ListedRestore }) {
  const [requestedBy, approvedBy] = isPartialRestoreRow(row)
    ? [row.requestedBy, row.byName]
    : [row.byName, row.approvedByName];
  const undoneBy = isPartialRestoreRow(row) ? row.undos.at(-1)?.byName : null;
  return (
    <>
      <bdi>{requestedBy || row.byName}</bdi>{" "}
      {requestedBy && approvedBy && (
        <small>
          approved by <bdi>{approvedBy}</bdi>
        </small>
      )}{" "}
      {undoneBy && (
        <small>
          undo by <bdi>{undoneBy}</bdi>
        </small>
      )}
    </>
  );
}

function PartialSummary({ row }: { row: PartialRestore }) {
  const source = describeForeignSource(row.origin);
  return (
    <>
      <PartialRestoreSummary row={row} />
      {source !== null && <small>from {source}</small>}
    </>
  );
}

function FullSummary({ row }: { row: RestoreRow }) {
  const { startedAt, finishedAt } = row;
  return (
    <>
      {row.returnOf === null ? "Snapshot" : "Safety snapshot"} from <RestorePointCell row={row} />
      {finishedAt !== null && (
        <small>took {formatDuration(Date.parse(finishedAt) - Date.parse(startedAt))}</small>
      )}
    </>
  );
}
