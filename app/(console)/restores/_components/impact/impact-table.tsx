import type { TableColumn } from "#app/_ui/table/column.ts";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { formatKindTitle } from "#core/engine/archive/names.ts";
import type { RestoreImpact } from "#core/restore/full/contract.ts";
import { countChanges } from "../../_lib/impact-text.ts";
import { impactGroupLabels } from "../../_lib/preflight-text.ts";
import classes from "./impact.module.css";

type Props = { impact: RestoreImpact; isCopy: boolean; isByType: boolean };

/** The counts of an impact, for each group or type of records. */
export function ImpactTable({ impact, isCopy, isByType }: Props) {
  return (
    <DataTable
      label="Impact"
      density="compact"
      narrow
      empty={null}
      columns={buildColumns(isCopy)}
      rows={toImpactRows(impact, isByType)}
      rowKey={({ key }) => key}
    />
  );
}

type Row = { key: string; label: string; comesBack: number; reverts: number; disappears: number };

function toImpactRows(impact: RestoreImpact, byType: boolean): Row[] {
  const rows = byType
    ? impact.kinds.map((kind) => ({
        ...kind,
        key: `${kind.kind} ${kind.typeName}`,
        label: formatKindTitle(kind),
      }))
    : impact.groups.map((group) => ({ ...group, key: group.group, label: impactGroupLabels[group.group] }));
  return rows.filter((row) => countChanges(row) > 0);
}

const createCountColumn = (
  head: string,
  countName: "comesBack" | "reverts" | "disappears",
  tone: string,
): TableColumn<Row> => ({
  head,
  numeric: true,
  columnClass: classes.count,
  cell: (row) => <span className={row[countName] === 0 ? "t3" : tone}>{formatNumber(row[countName])}</span>,
});

const buildColumns = (isCopy: boolean): TableColumn<Row>[] => [
  { head: "Records", cell: ({ label }) => label },
  createCountColumn(isCopy ? "Added" : "Restored", "comesBack", "c-good"),
  createCountColumn(isCopy ? "Replaced" : "Reverted", "reverts", "c-warn"),
  createCountColumn("Removed", "disappears", "c-bad"),
];
