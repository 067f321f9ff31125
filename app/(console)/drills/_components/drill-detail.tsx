"use client";

import { useQuery } from "@tanstack/react-query";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { CopyButton } from "#app/_ui/controls/copy-button.tsx";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { type Fact, Facts } from "#app/_ui/layout/facts.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { correlationFact, IdLink } from "#app/_ui/restores/id-facts.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { RestoreWaiting } from "#app/_ui/restores/restore-waiting.tsx";
import { Glyph } from "#app/_ui/status/glyph.tsx";
import { LoadError } from "#app/_ui/status/load-error.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { StateBadge } from "#app/_ui/status/state-badge.tsx";
import { states } from "#app/_ui/status/states.ts";
import { formatDuration, formatNumber, unknownText } from "#app/_ui/text/format.ts";
import { Time } from "#app/_ui/text/time.tsx";
import type { DrillRow } from "#core/restore/drills/contract.ts";
import { drillMeaning, drillState, drillVerdict, versionWords } from "../_lib/drill-words.ts";
import { drillQuery } from "../queries.ts";
import { DrillProgress } from "./drill-progress.tsx";
import classes from "./drills.module.css";
import { KindsPanel } from "./kinds-panel.tsx";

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
            : {
                label: `Drill of ${row.datacenter === null ? "an archive" : datacenterLabel({ ...row, datacenter: row.datacenter })}`,
              },
        ]}
      />
      {row === undefined && query.isError && (
        <LoadError
          what="drill"
          id={id}
          error={query.error}
          onRetry={() => void query.refetch()}
          list={{ href: "/drills", words: "All drills" }}
          gone="Check the link."
          goesOn="This doesn't affect the drill if it is running."
        />
      )}
      {row === undefined && !query.isError && <RestoreWaiting />}
      {row !== undefined && <Detail row={row} />}
    </>
  );
}

function Detail({ row }: { row: DrillRow }) {
  const shown = drillState(row.state);
  return (
    <>
      <PageHead
        title={`Restore drill: ${row.datacenter ?? "unknown datacenter"}`}
        badge={<StateBadge state={shown.name} word={shown.word} size="lg" />}
        sub={<Time at={row.startedAt} as="title" />}
      />
      <div className={layout.grid}>
        <div className={layout.column}>
          <Verdict row={row} />
          {row.state === "running" && (
            <Panel>
              <PanelHeader title="Steps" actions={<span className="t3 fs12 mono">{row.id}</span>} />
              <div className={classes.live}>
                <DrillProgress row={row} />
              </div>
            </Panel>
          )}
          {row.report !== null && <KindsPanel report={row.report} />}
        </div>
        <div className={layout.column}>
          <DrillFacts row={row} />
        </div>
      </div>
      <p className="sr-only" role="alert">
        {row.state === "running" ? "" : `${drillVerdict(row.state)}. ${drillMeaning(row)}`}
      </p>
    </>
  );
}

function Verdict({ row }: { row: DrillRow }) {
  const shown = drillState(row.state);
  const versions = versionWords(row);
  const withRaw = row.outcomeText !== null && row.state !== "passed" && row.state !== "running";
  return (
    <Panel aria-label="Outcome">
      <div className={layout.verdict}>
        <Glyph tone={shown.tone} icon={states[shown.name].icon} size="lg" />
        <div className="grow">
          <h2>{drillVerdict(row.state)}</h2>
          <p>{drillMeaning(row)}</p>
        </div>
        <div className={layout.verdictSide}>
          {row.consulVersion !== null && `Consul ${row.consulVersion}`}
          {row.durationMs !== null && (
            <>
              <br />
              took {formatDuration(row.durationMs)} in total
            </>
          )}
        </div>
      </div>
      {withRaw && (
        <div className="row" style={{ padding: "0 20px 16px", alignItems: "flex-start" }}>
          <pre className={`${layout.raw} grow`}>{row.outcomeText}</pre>
          <CopyButton text={row.outcomeText ?? ""} label="Copy details" />
        </div>
      )}
      {versions !== null && (
        <div style={{ padding: "0 20px 16px" }}>
          <Note tone="warn" title={versions}>
            This proves that Consul {row.consulVersion} can restore it.
          </Note>
        </div>
      )}
    </Panel>
  );
}

function DrillFacts({ row }: { row: DrillRow }) {
  const { report } = row;
  const facts: Fact[] = [
    {
      label: "Snapshot",
      value: <IdLink href={`/snapshots/${row.snapshotId}`} id={row.snapshotId} />,
    },
    {
      label: "Datacenter",
      value: [row.datacenter ?? unknownText, row.clusterName].filter(Boolean).join(" in "),
    },
    { label: "Snapshot Consul version", value: row.snapshotVersion ?? unknownText },
    { label: "Drill Consul version", value: row.consulVersion ?? unknownText },
    { label: "Trigger", value: row.trigger === "schedule" ? "Schedule" : "Manual" },
    { label: "Started by", value: row.byName },
    { label: "Ended", value: row.finishedAt === null ? unknownText : <Time at={row.finishedAt} /> },
    ...(report === null
      ? []
      : [
          { label: "Started in", value: formatDuration(report.startMs) },
          { label: "Restored in", value: formatDuration(report.restoreMs) },
          { label: "Compared in", value: formatDuration(report.compareMs) },
          {
            label: "Values checked",
            value: `${formatNumber(report.sampledEqual)} of ${formatNumber(report.sampledKeys)} match`,
          },
        ]),
    correlationFact(row.correlationId),
  ];
  return (
    <Panel>
      <PanelHeader title="Drill" />
      <Facts className={layout.facts} facts={facts} />
    </Panel>
  );
}
