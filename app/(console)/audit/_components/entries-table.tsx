"use client";

import { useMemo } from "react";
import { StateText } from "#app/_ui/status/state-text.tsx";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { Time, useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { Times } from "#app/_ui/text/times.ts";
import { stripSelectionSuffixes } from "#core/kernel/text/selection-suffix.ts";
import type { AuditRow } from "#core/platform/audit/contract.ts";
import { formatAuditEdit } from "#core/platform/audit/names.ts";
import { groupAuditRowsByDay } from "../_lib/days.ts";
import { truncateAuditDetail } from "../_lib/short-detail.ts";
import css from "./entries.module.css";
import { EntryLink } from "./entry-link.tsx";
import { AuditEntryReason, AuditEntrySentence, SentSecrets } from "./sentence.tsx";

type Props = {
  rows: readonly AuditRow[];
  stale: boolean;
  /** The entry that is open next to the list. */
  chosen: number | null;
  onOpen: (entry: number) => void;
};

/** Grouped by day, so that the cells only need the time. */
export function EntriesTable({ rows, stale, chosen, onOpen }: Props) {
  const times = useTimeFormatters();
  const columns = useMemo(() => buildColumns(onOpen, times), [onOpen, times]);
  return (
    <DataTable
      label="Audit log entries"
      density="compact"
      columns={columns}
      stale={stale}
      groups={groupAuditRowsByDay(rows, times).map(({ day, rows }) => ({
        key: day,
        head: <b>{times.dayHeading(rows[0]?.at)}</b>,
        rows,
      }))}
      rowKey={({ entry }) => entry}
      look={({ entry }) => ({ selected: entry === chosen })}
    />
  );
}

const buildColumns = (onOpen: Props["onOpen"], times: Times): TableColumn<AuditRow>[] => [
  {
    head: "Entry",
    phone: "fact",
    className: "tn t3",
    cell: ({ entry, action, at }) => (
      <EntryLink
        entry={entry}
        onOpen={onOpen}
        className={css.open}
        label={`Entry ${formatNumber(entry)}, ${action} at ${times.exact(at)}`}
      >
        {formatNumber(entry)}
      </EntryLink>
    ),
  },
  {
    head: `Time (${times.city})`,
    phone: "value",
    sorted: "descending",
    cell: ({ at }) => <Time at={at} as="time" />,
  },
  {
    head: "What happened",
    phone: "title",
    className: css.what,
    cell: (row) => <ActionCell row={row} />,
  },
  {
    head: "Cluster",
    phone: "value",
    cell: ({ cluster }) =>
      cluster && (
        <bdi className={`trunc ${css.cluster}`} title={cluster.name}>
          {cluster.name}
        </bdi>
      ),
  },
  { head: "Result", phone: "value", cell: ({ outcome }) => <StateText state={outcome} /> },
  {
    head: "IP",
    phone: "value",
    className: "mono t3",
    columnClass: css.address,
    cell: ({ address }) => address,
  },
];

/** The actor, the action and the reason wrap. Only the details are truncated. */
function ActionCell({ row }: { row: AuditRow }) {
  const { edits, detail, reason, mentions } = row;
  const times = useTimeFormatters();
  const formatSnapshotTimeOrId = (id: string): string => {
    const snapshot = mentions.snapshots.find((mentioned) => mentioned.id === id);
    return snapshot === undefined ? id : times.exact(snapshot.takenAt);
  };
  // Hides details that add nothing: a pin's repeats its edit, and those of `restore.send` are only IDs.
  const extraDetail =
    row.action === "restore.send" || edits.some(({ label }) => label === detail)
      ? null
      : detail && stripSelectionSuffixes(detail);
  const evidence = [
    edits.length === 0 ? "" : `(${edits.map(formatAuditEdit).join(" · ")})`,
    extraDetail ?? "",
  ]
    .filter((text) => text !== "")
    .map(truncateAuditDetail)
    .join(" · ")
    .replace(/(?<=[Ss]napshot )s-\w+/g, formatSnapshotTimeOrId);
  return (
    <span className={css.parts}>
      <span>
        <AuditEntrySentence entry={row} />
      </span>{" "}
      {row.action === "restore.send" && <SentSecrets mentions={row.mentions} />}
      {reason && (
        <span className="t2">
          Reason:{" "}
          <bdi>
            <AuditEntryReason entry={row} />
          </bdi>{" "}
        </span>
      )}
      {evidence !== "" && (
        <span className={`t3 fs12 trunc ${css.evidence}`} title={evidence}>
          {evidence}
        </span>
      )}
    </span>
  );
}
