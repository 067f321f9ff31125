"use client";

import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { Link } from "#app/_ui/controls/link.tsx";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { FactList, type LabeledValue } from "#app/_ui/layout/facts.tsx";
import { Fold } from "#app/_ui/layout/fold.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { IdLink, toCorrelationIdFact } from "#app/_ui/restores/id-facts.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { RestoreSkeleton } from "#app/_ui/restores/restore-skeleton.tsx";
import { ResultPanel } from "#app/_ui/restores/result-panel.tsx";
import { LoadError } from "#app/_ui/status/load-error.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { StateBadge } from "#app/_ui/status/state-badge.tsx";
import { formatDuration, formatNumber, unknownText } from "#app/_ui/text/format.ts";
import { formatSnapshotDatacenter } from "#app/_ui/text/snapshot-name.ts";
import { Time } from "#app/_ui/text/time.tsx";
import type { DrillRow } from "#core/restore/drills/contract.ts";
import {
  describeDrillVersionMismatch,
  explainDrillResult,
  formatDrillTitle,
  toDrillBadge,
} from "../_lib/drill-text.ts";
import { drillQuery } from "../queries.ts";
import { DrillSteps } from "./drill-steps.tsx";
import { DrillRecordCountsPanel } from "./record-counts-panel.tsx";

/** Shows whether a Consul server returned the records of the archive unchanged, and the differences. */
export function DrillDetail({ id }: { id: string }) {
  const query = useQuery(drillQuery(id));
  const row = query.data;
  return (
    <>
      <Crumbs
        items={[
          { label: "Restores", href: "/restores" },
          { label: "Drills", href: "/drills" },
          row === undefined
            ? { label: id, mono: true }
            : { label: `Drill for ${formatSnapshotDatacenter(row)}` },
        ]}
      />
      {row === undefined && query.isError && (
        <LoadError
          what="drill"
          id={id}
          error={query.error}
          onRetry={query.refetch}
          list={{ href: "/drills", words: "All drills" }}
          gone="Check the link."
          goesOn="This doesn't affect the drill if it is running."
        />
      )}
      {row === undefined && !query.isError && <RestoreSkeleton />}
      {row !== undefined && <Detail row={row} />}
    </>
  );
}

function Detail({ row }: { row: DrillRow }) {
  const badge = toDrillBadge(row.state);
  return (
    <>
      <PageHead
        title={`Restore drill: ${formatSnapshotDatacenter(row)}`}
        badge={<StateBadge state={badge.name} word={badge.word} size="lg" />}
        sub={<Time at={row.startedAt} as="title" />}
      />
      <Result row={row} />
      <Fold title="Details" look="section" mustOpen={row.state === "differs"}>
        <div className={layout.grid}>
          {row.report !== null && <DrillRecordCountsPanel report={row.report} />}
          <DrillFacts row={row} />
        </div>
      </Fold>
      <p className="sr-only" role="alert">
        {row.state === "running" ? "" : `${formatDrillTitle(row.state)}. ${explainDrillResult(row)}`}
      </p>
    </>
  );
}

function Result({ row }: { row: DrillRow }) {
  const versions = describeDrillVersionMismatch(row);
  const isRunning = row.state === "running";
  return (
    <ResultPanel
      label="Outcome"
      state={toDrillBadge(row.state)}
      title={formatDrillTitle(row.state)}
      meaning={explainDrillResult(row)}
      errorText={row.state === "passed" || isRunning ? null : row.outcomeText}
      actions={
        !isRunning && (
          <Button component={Link} href={`/snapshots/${row.snapshotId}`}>
            Open the snapshot
          </Button>
        )
      }
    >
      {isRunning && <DrillSteps row={row} />}
      {versions !== null && (
        <Note tone="warn" title={versions}>
          The result only applies to Consul {row.consulVersion}.
        </Note>
      )}
    </ResultPanel>
  );
}

function DrillFacts({ row }: { row: DrillRow }) {
  const { report } = row;
  const facts: LabeledValue[] = [
    {
      label: "Snapshot",
      value: <IdLink href={`/snapshots/${row.snapshotId}`} id={row.snapshotId} />,
    },
    {
      label: "Datacenter",
      value: formatSnapshotDatacenter(row),
    },
    { label: "Consul version of the snapshot", value: row.snapshotVersion ?? unknownText },
    { label: "Consul version used for the drill", value: row.consulVersion ?? unknownText },
    { label: "Trigger", value: row.trigger === "schedule" ? "Schedule" : "Manual" },
    { label: "Started by", value: row.byName },
    { label: "Ended", value: row.finishedAt === null ? unknownText : <Time at={row.finishedAt} /> },
    { label: "Duration", value: row.durationMs === null ? unknownText : formatDuration(row.durationMs) },
    ...(report === null
      ? []
      : [
          { label: "Server startup time", value: formatDuration(report.startMs) },
          { label: "Restored in", value: formatDuration(report.restoreMs) },
          { label: "Compared in", value: formatDuration(report.compareMs) },
          {
            label: "Values checked",
            value: `${formatNumber(report.sampledEqual)} of ${formatNumber(report.sampledKeys)} match`,
          },
        ]),
    toCorrelationIdFact(row.correlationId),
  ];
  return (
    <Panel>
      <PanelHeader title="Drill" />
      <FactList className={layout.facts} facts={facts} />
    </Panel>
  );
}
