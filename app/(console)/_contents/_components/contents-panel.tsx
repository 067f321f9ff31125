"use client";

import { IconChevronRight } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { explainNoArchive } from "#app/_client/shared-data/snapshot-state.ts";
import { Fold } from "#app/_ui/layout/fold.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import { formatBytes, formatNumber, toMidSentenceCase } from "#app/_ui/text/format.ts";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { ContentsSummary } from "#core/inspect/contents/contract.ts";
import { sumField } from "#core/kernel/collections/sum.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { contentsSummaryQuery } from "../queries.ts";
import css from "./contents.module.css";
import { listKindsForType, recordTableTitles, type TableKind } from "./kinds.ts";

type Line = { type: number; name: string; count: number; bytes: number };
type Props = { row: SnapshotDetail; onOpen: (kind: TableKind) => void };

/** What users put into Consul, in the order in which they look for it. The rest is Consul's own bookkeeping. */
const leadingTypes =
  "KVS Register ACLToken ACLPolicy ACLRole ACLAuthMethod ACLBindingRule ACL ConfigEntry Intention PreparedQuery Session Peering".split(
    " ",
  );
/** A record type with this share of a snapshot over a megabyte explains its size, so it is always shown. */
const largeShare = 0.25;

/** The number and size of the records per type. Types with a table open it. */
export function ContentsPanel({ row, onOpen }: Props) {
  // Without the summary, the counts are from when the archive was stored, and no table can be opened.
  const summary = useQuery({ ...contentsSummaryQuery(row.id), enabled: explainNoArchive(row) === null }).data;
  const records = (summary?.types ?? row.records).toSorted((a, b) => b.bytes - a.bytes || b.count - a.count);
  if (records.length === 0) return null;
  const count = sumField(records, "count");
  const bytes = sumField(records, "bytes");
  const leading = leadingTypes.flatMap((name) => records.filter((record) => record.name === name));
  const others = records.filter((record) => !leading.includes(record));
  const renderTable = (label: string, lines: readonly Line[]) => (
    <DataTable
      label={label}
      density="compact"
      narrow
      columns={buildColumns(bytes, onOpen)}
      rows={lines.flatMap((record) => toTableRows(record, summary?.kinds ?? []))}
      rowKey={({ key }) => key}
      look={({ isPart }) => ({ className: isPart ? css.part : undefined })}
    />
  );
  return (
    <Panel className={css.panel}>
      <PanelHeader title="Contents" sub={`${formatCountWithNoun(count, "record")}, ${formatBytes(bytes)}`} />
      {leading.length > 0 && renderTable("Contents", leading)}
      {others.length > 0 && (
        <Fold
          look="foot"
          title={formatCountWithNoun(others.length, "other record type")}
          mustOpen={leading.length === 0 || (bytes > 1e6 && (others[0]?.bytes ?? 0) > bytes * largeShare)}
        >
          {renderTable("Other record types", others)}
        </Fold>
      )}
    </Panel>
  );
}

type Row = {
  count: number;
  bytes: number;
  key: string;
  name: string;
  kind: TableKind | undefined;
  isPart: boolean;
};

/** A Register record is a node, a service or a check, and each has its own table. */
function toTableRows(record: Line, kinds: ContentsSummary["kinds"]): Row[] {
  const parts = listKindsForType(record.name)
    .map((kind) => {
      const kindSummary = kinds.find((candidate) => candidate.kind === kind);
      return kindSummary === undefined
        ? null
        : { ...kindSummary, key: kind, name: recordTableTitles[kind], kind, isPart: true };
    })
    .filter((row) => row !== null);
  const row = { ...record, key: `${record.type}-${record.name}`, kind: undefined, isPart: false };
  return parts.length > 1 ? [row, ...parts] : [{ ...row, kind: parts[0]?.kind }];
}

const recordTypeLabels: Record<string, string> = { KVS: "Keys", Register: "Catalog" };

const buildColumns = (totalBytes: number, onOpen: Props["onOpen"]): TableColumn<Row>[] => [
  {
    head: "Record type",
    cell: ({ name, kind, isPart }) => {
      const [firstKind = "unknown"] = listKindsForType(name);
      const words =
        recordTypeLabels[name] ?? (isPart || firstKind === "unknown" ? name : recordTableTitles[firstKind]);
      return (
        // Consul's own name, as in `consul snapshot inspect`.
        <span title={isPart ? undefined : name}>
          {kind === undefined ? (
            words
          ) : (
            <button
              type="button"
              className={css.open}
              aria-label={`Show ${toMidSentenceCase(words)}`}
              onClick={() => onOpen(kind)}
              data-opens
            >
              {words}
              <IconChevronRight size={12} aria-hidden />
            </button>
          )}
        </span>
      );
    },
  },
  { head: "Count", numeric: true, cell: ({ count }) => formatNumber(count) },
  { head: "Record size", numeric: true, cell: ({ bytes }) => formatBytes(bytes) },
  {
    head: "Share",
    phone: "hidden",
    columnClass: css.share,
    cell: ({ bytes }) => <Share part={bytes} whole={totalBytes} />,
  },
];

/** A bar with a percentage. Small shares keep a visible sliver. */
function Share({ part, whole }: { part: number; whole: number }) {
  const percent = whole === 0 ? 0 : (part / whole) * 100;
  const words = percent > 0 && percent < 0.1 ? "<0.1%" : `${percent.toFixed(1)}%`;
  return (
    <span className={css.bar} title={words}>
      <span style={{ width: `${part > 0 ? Math.max(1.4, percent) : 0}%` }} />
      <span className="sr-only">{words}</span>
    </span>
  );
}
