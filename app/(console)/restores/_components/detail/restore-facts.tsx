"use client";

import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { FactList, type LabeledValue } from "#app/_ui/layout/facts.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { describeForeignSource } from "#app/_ui/restores/foreign-source.ts";
import { IdLink, toCorrelationIdFact } from "#app/_ui/restores/id-facts.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { formatDuration } from "#app/_ui/text/format.ts";
import { Time } from "#app/_ui/text/time.tsx";
import type { RestoreDetail } from "#core/restore/full/contract.ts";
import { describeAcceptedWarnings } from "../../_lib/check-names.ts";

/** Includes the ID that the audit log uses. */
export function RestoreFactsPanel({ row }: { row: RestoreDetail }) {
  const source = describeForeignSource(row.origin);
  const facts: LabeledValue[] = [
    { label: "Snapshot", value: <IdLink href={`/snapshots/${row.snapshotId}`} id={row.snapshotId} /> },
    { label: "Taken", value: <Time at={row.snapshotTakenAt} /> },
    ...(source === null ? [] : [{ label: "Data from", value: source }]),
    { label: "Target", value: formatDatacenterLabel(row) },
    { label: "Started", value: <Time at={row.startedAt} /> },
    ...(row.durationMs === null ? [] : [{ label: "Duration", value: formatDuration(row.durationMs) }]),
    { label: "Accepted warnings", value: describeAcceptedWarnings(row.accepted) },
    ...(row.folded.length === 0
      ? []
      : [
          {
            label: "Folded warnings",
            value: `${describeAcceptedWarnings(row.folded)}. The form doesn't list these for a copy.`,
          },
        ]),
    ...(row.unaccepted.length === 0
      ? []
      : [
          {
            label: "Other warnings",
            value: describeAcceptedWarnings(row.unaccepted.map(({ name }) => name)),
          },
        ]),
    ...toLinkFacts(row),
    toCorrelationIdFact(row.correlationId),
  ];
  return (
    <Panel>
      <PanelHeader title="Request" />
      <FactList className={layout.facts} facts={facts} />
    </Panel>
  );
}

function toLinkFacts(row: RestoreDetail): LabeledValue[] {
  const facts: LabeledValue[] = [];
  if (row.safetySnapshot !== null) {
    const { id } = row.safetySnapshot;
    facts.push({ label: "Safety snapshot", value: <IdLink href={`/snapshots/${id}`} id={id} /> });
  }
  if (row.preflightId !== null) {
    facts.push({ label: "Preflight", value: <span className="mono">{row.preflightId}</span> });
  }
  if (row.returnOf !== null) {
    facts.push({
      label: "Rolls back",
      value: <IdLink href={`/restores/${row.returnOf}`} id={row.returnOf} />,
    });
  }
  for (const id of row.returnedBy) {
    const label = row.isRolledBack && id === row.returnedBy.at(-1) ? "Rolled back by" : "Rollback attempt";
    facts.push({ label, key: id, value: <IdLink href={`/restores/${id}`} id={id} /> });
  }
  return facts;
}
