"use client";

import { IconChevronRight } from "@tabler/icons-react";
import { formatBytes, formatCount, formatNumber, inSentence } from "#app/_ui/format.ts";
import { Panel, PanelHeader } from "#app/_ui/panel.tsx";
import type { Column } from "#app/_ui/table/column.ts";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import type { ContentsSummary } from "#core/contents/contract.ts";
import css from "./contents.module.css";
import { kindsOfType, kindWords, type TableKind } from "./kinds.ts";

type Line = { type: number; name: string; count: number; bytes: number };
type Props = {
  /** Consul's record types, as counted when the archive was stored. */
  records: readonly Line[];
  /** Undefined while it is loading or if it can't be read. No table can be opened then. */
  summary: ContentsSummary | undefined;
  onOpen: (kind: TableKind) => void;
};

/** The number and size of the records per type. Types with a table open it. */
export function ContentsPanel({ records: counted, summary, onOpen }: Props) {
  const records = [...(summary?.types ?? counted)].sort((a, b) => b.bytes - a.bytes || b.count - a.count);
  if (records.length === 0) return null;
  const count = records.reduce((sum, record) => sum + record.count, 0);
  const bytes = records.reduce((sum, record) => sum + record.bytes, 0);
  return (
    <Panel className={css.panel}>
      <PanelHeader
        title="Contents"
        sub={`${formatCount(records.length, "record type")}, ${formatCount(count, "record")}`}
      />
      <DataTable
        label="Contents"
        density="compact"
        narrow
        columns={columnsOf({ count, bytes }, onOpen)}
        rows={records.flatMap((record) => rowsOf(record, summary?.kinds ?? []))}
        rowKey={({ key }) => key}
        look={({ isPart }) => ({ className: isPart ? css.part : undefined })}
      />
    </Panel>
  );
}

type Size = { count: number; bytes: number };
type Row = Size & { key: string; name: string; kind: TableKind | undefined; isPart: boolean };

/** A Register record is a node, a service or a check, and each has its own table. */
function rowsOf(record: Line, kinds: ContentsSummary["kinds"]): Row[] {
  const parts = kindsOfType(record.name).flatMap((kind) => {
    const found = kinds.find((one) => one.kind === kind);
    return found === undefined ? [] : [{ ...found, key: kind, name: kindWords[kind], kind, isPart: true }];
  });
  const row = { ...record, key: `${record.type}-${record.name}`, kind: undefined, isPart: false };
  return parts.length > 1 ? [row, ...parts] : [{ ...row, kind: parts[0]?.kind }];
}

const columnsOf = (total: Size, onOpen: Props["onOpen"]): Column<Row>[] => [
  {
    head: "Record type",
    foot: "Total",
    cell: ({ name, kind, isPart }) => (
      <span className={isPart ? undefined : "mono"}>
        {kind === undefined ? (
          name
        ) : (
          <OpenButton kind={kind} onOpen={onOpen}>
            {name}
          </OpenButton>
        )}
      </span>
    ),
  },
  { head: "Count", numeric: true, cell: ({ count }) => formatNumber(count), foot: formatNumber(total.count) },
  { head: "Bytes", numeric: true, cell: ({ bytes }) => formatBytes(bytes), foot: formatBytes(total.bytes) },
  {
    head: "Share",
    phone: "hidden",
    columnClass: css.share,
    cell: ({ bytes }) => <Share part={bytes} whole={total.bytes} />,
  },
];

type OpenProps = { kind: TableKind; onOpen: (kind: TableKind) => void; children: string };

function OpenButton({ kind, onOpen, children }: OpenProps) {
  return (
    <button
      type="button"
      className={css.open}
      aria-label={`${children}, show ${inSentence(kindWords[kind])}`}
      onClick={() => onOpen(kind)}
      data-opens
    >
      {children}
      <IconChevronRight size={12} aria-hidden />
    </button>
  );
}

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
