import { formatDatacenterLabel } from "#app/_client/datacenter-label.ts";
import { type Fact, Facts } from "#app/_ui/layout/facts.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { describeForeignSource } from "#app/_ui/restores/foreign-source.ts";
import { IdLink, toCorrelationIdFact } from "#app/_ui/restores/id-facts.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { unknownText } from "#app/_ui/text/format.ts";
import { Time } from "#app/_ui/text/time.tsx";
import { formatKeyName } from "#app/_ui/values/key-name.tsx";
import type { PartialRestore } from "#core/restore/partial/contract.ts";
import { decodeKeyName, formatSelectionLabel } from "../_lib/partial-restore-words.ts";
import classes from "./partial-restores.module.css";

const chipsMax = 12;

/** Includes the ID that the audit log uses. */
export function PartialRestoreFacts({ row }: { row: PartialRestore }) {
  const facts: Fact[] = [
    {
      label: "Snapshot",
      value: <IdLink href={`/snapshots/${row.snapshotId}`} id={row.snapshotId} />,
    },
    { label: "Taken", value: <Time at={row.snapshotTakenAt} /> },
    {
      label: "Source datacenter",
      value: describeForeignSource(row.origin) ?? row.snapshotDatacenter ?? unknownText,
    },
    { label: "Target", value: formatDatacenterLabel(row) },
    { label: "Planned", value: <Time at={row.plannedAt} /> },
    ...(row.appliedAt === null ? [{ label: "Planned by", value: row.byName }] : []),
    ...(row.undoneAt === null ? [] : [{ label: "Undone", value: <Time at={row.undoneAt} /> }]),
    toCorrelationIdFact(row.correlationId),
  ];
  return (
    <Panel>
      <PanelHeader title="Snapshot and selection" />
      <Facts className={layout.facts} facts={facts} />
      <div className={classes.message}>
        <Selections row={row} />
      </div>
    </Panel>
  );
}

function Selections({ row }: { row: PartialRestore }) {
  return (
    <ul className={classes.chips} aria-label="Selected keys and records">
      {row.selections.slice(0, chipsMax).map((selection) => (
        <li key={JSON.stringify(selection)} className={classes.chip}>
          <bdi className="mono trunc">
            {formatKeyName(formatSelectionLabel(selection, decodeKeyName), 60)}
          </bdi>
        </li>
      ))}
      {row.selections.length > chipsMax && (
        <li className={classes.chip}>{row.selections.length - chipsMax} more</li>
      )}
    </ul>
  );
}
