"use client";

import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { ConsulMigrationNotes } from "#app/_ui/restores/consul-migration-notes.tsx";
import { describeStoredDifference } from "#app/_ui/restores/stored-difference-text.ts";
import { StateText } from "#app/_ui/status/state-text.tsx";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { Time } from "#app/_ui/text/time.tsx";
import { formatKeyName } from "#app/_ui/values/key-name.tsx";
import { getRecordKindLabels } from "#core/engine/archive/names.ts";
import { formatAndList, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { IdentityView, RestoreDetail } from "#core/restore/full/contract.ts";
import { countMissingNow } from "../../_lib/result-text.ts";
import classes from "../restores.module.css";

/** Compares the records found after the restore with the expected ones. */
export function RecordComparisonPanel({ row }: { row: RestoreDetail }) {
  const { againstSnapshot, againstSafety } = row;
  if (againstSnapshot === null && againstSafety === null) return null;
  const examples = againstSnapshot?.examples ?? [];
  const hasMissingNow = countMissingNow(row) > 0;
  const rows = [
    ...(againstSnapshot === null ? [] : [{ ...againstSnapshot, name: "the snapshot", hasMissingNow }]),
    ...(againstSafety === null
      ? []
      : [{ ...againstSafety, name: "the safety snapshot", hasMissingNow: false }]),
  ];
  return (
    <Panel>
      <PanelHeader
        title="Data comparison"
        sub={
          row.checkedAt === null ? undefined : (
            <>
              checked <Time at={row.checkedAt} />
            </>
          )
        }
      />
      <DataTable
        label="Data comparison"
        density="compact"
        narrow
        rows={rows}
        rowKey={({ name }) => name}
        columns={[{ head: "Compared with", cell: ({ name }) => name }, ...results]}
      />
      {againstSnapshot?.matches === false && (
        <Kinds comparison={againstSnapshot} hasMissingNow={hasMissingNow} />
      )}
      <ConsulMigrationNotes done={againstSnapshot?.byConsul ?? []} className={classes.examples} />
      {examples.length > 0 && againstSnapshot?.matches === false && (
        <ul className={classes.examples} aria-label="Examples of differences">
          {examples.map((name) => (
            <li key={name} className="mono">
              {formatKeyName(describeStoredDifference(name))}
            </li>
          ))}
        </ul>
      )}
    </Panel>
  );
}

const results: readonly TableColumn<IdentityView & { hasMissingNow: boolean }>[] = [
  {
    head: "Result",
    cell: ({ matches, hasMissingNow }) =>
      matches ? (
        <StateText state="ok" word="Match" />
      ) : (
        <StateText state="warning" word={hasMissingNow ? "Records missing" : "No match"} />
      ),
  },
  {
    head: "Identical",
    numeric: true,
    phone: "hidden",
    cell: ({ equal, wanted }) => (
      <>
        {formatNumber(equal)} <span className="t3">of {formatNumber(wanted)}</span>
      </>
    ),
  },
  {
    head: "Written since the restore",
    numeric: true,
    phone: "hidden",
    cell: ({ writtenSince }) => formatNumber(writtenSince),
  },
  {
    head: "Different",
    numeric: true,
    cell: ({ unexplained }) => (
      <span className={unexplained === 0 ? "t3" : "c-warn"}>{formatNumber(unexplained)}</span>
    ),
  },
];

function Kinds({ comparison, hasMissingNow }: { comparison: IdentityView; hasMissingNow: boolean }) {
  const words = comparison.kinds
    .filter((kind) => kind.unexplained > 0)
    .map((kind) => {
      const { one, many } = getRecordKindLabels(kind.kind, kind.typeName);
      return formatCountWithNoun(kind.unexplained, one, many);
    });
  if (words.length === 0) return null;
  return (
    <p className={`fs12 t2 ${classes.kinds}`}>
      {hasMissingNow ? "Missing now:" : "The differences from the snapshot include"} {formatAndList(words)}.
    </p>
  );
}
