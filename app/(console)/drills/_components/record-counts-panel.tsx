import type { ReactNode } from "react";
import { Panel, PanelFooter, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { ConsulMigrationNotes } from "#app/_ui/restores/consul-migration-notes.tsx";
import { describeStoredDifference } from "#app/_ui/restores/stored-difference-text.ts";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { formatKindTitle } from "#core/engine/archive/names.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { DrillReport } from "#core/restore/drills/contract.ts";
import classes from "./drills.module.css";

type Counts = Pick<
  DrillReport,
  "wanted" | "found" | "equal" | "moved" | "writtenSince" | "migrated" | "lost" | "unexplained"
>;

/** Record counts before and after the drill. Only unexplained differences are highlighted. */
export function DrillRecordCountsPanel({ report }: { report: DrillReport }) {
  const kinds = report.kinds.filter(({ wanted, found }) => wanted + found > 0);
  return (
    <Panel>
      <PanelHeader title="Records by type" sub={`${formatCountWithNoun(report.wanted, "record")} compared`} />
      <DataTable
        label="Records by type"
        density="compact"
        narrow
        columns={buildColumns(report)}
        rows={kinds}
        rowKey={({ kind, typeName }) => `${kind}-${typeName}`}
      />
      {report.examples.length > 0 && (
        <ul className={`${classes.examples} mono`} aria-label="Examples of differences">
          {report.examples.map((example) => (
            <li key={example}>
              <bdi>{describeStoredDifference(example)}</bdi>
            </li>
          ))}
        </ul>
      )}
      <ConsulMigrationNotes done={report.byConsul} className={classes.examples} />
      <PanelFooter>
        “Changed by Consul” counts records that Consul adds, drops or migrates automatically, such as its own
        node, sessions and checks.
      </PanelFooter>
    </Panel>
  );
}

const countExplainedDifferences = ({ moved, writtenSince, migrated, lost }: Counts): number =>
  moved + writtenSince + migrated + lost;

function buildColumns(report: DrillReport): TableColumn<DrillReport["kinds"][number]>[] {
  const createCountColumn = (head: string, cell: (counts: Counts) => ReactNode) => ({
    head,
    numeric: true,
    cell,
    foot: cell(report),
  });
  return [
    {
      head: "Type",
      cell: formatKindTitle,
      className: classes.kind,
      foot: "Total",
    },
    createCountColumn("In archive", ({ wanted }) => formatNumber(wanted)),
    { ...createCountColumn("Restored", ({ found }) => formatNumber(found)), phone: "hidden" },
    { ...createCountColumn("Identical", ({ equal }) => formatNumber(equal)), phone: "hidden" },
    createCountColumn("Changed by Consul", (counts) => (
      <span className="t3">{formatNumber(countExplainedDifferences(counts))}</span>
    )),
    createCountColumn("Different", ({ unexplained }) => (
      <span className={unexplained > 0 ? "c-bad med" : undefined}>{formatNumber(unexplained)}</span>
    )),
  ];
}
