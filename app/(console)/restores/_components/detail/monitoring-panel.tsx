"use client";

import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { isRestoreMonitored } from "#app/_client/shared-data/restore-state.ts";
import { FactList } from "#app/_ui/layout/facts.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { StateBadge } from "#app/_ui/status/state-badge.tsx";
import { formatNumber, unknownText } from "#app/_ui/text/format.ts";
import { Time, useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { RestoreDetail, RestoreSample } from "#core/restore/full/contract.ts";
import { buildChecksChart, type ChecksChart, chartHeight, chartWidth } from "../../_lib/checks-chart.ts";
import { findAppliedTime } from "../../_lib/step-phases.tsx";
import classes from "../restores.module.css";

/** How leader, servers, index and service checks changed after the restore. */
export function RestoreMonitoringPanel({ row }: { row: RestoreDetail }) {
  const times = useTimeFormatters();
  const first = row.samples[0];
  const last = row.samples.at(-1);
  if (first === undefined || last === undefined) return null;
  const chart = buildChecksChart(row.samples, row.state === "unknown" ? null : findAppliedTime(row), times);
  const when = row.phase === "done" ? "after" : "since";
  return (
    <Panel>
      <PanelHeader
        title={`${formatDatacenterLabel(row)} ${when} the ${row.returnOf === null ? "restore" : "rollback"}`}
        actions={row.watch !== null && <MonitoringBadge watch={row.watch} isLive={isRestoreMonitored(row)} />}
      />
      <FactList className={layout.facts} facts={toMonitoringFacts(row, first, last)} />
      {chart !== null && <Chart chart={chart} isLive={isRestoreMonitored(row)} lastAt={last.at} />}
    </Panel>
  );
}

/** After the monitoring, this page knows nothing about the current state. */
function MonitoringBadge({ watch, isLive }: { watch: "steady" | "unsettled"; isLive: boolean }) {
  return watch === "steady" ? (
    <StateBadge state="ok" word={isLive ? "Stable" : "Was stable"} />
  ) : (
    <StateBadge state="warning" word={isLive ? "Unstable" : "Was unstable"} />
  );
}

function toMonitoringFacts(row: RestoreDetail, first: RestoreSample, last: RestoreSample) {
  const servers =
    last.serversTotal === null ? unknownText : `${last.serversHealthy ?? "?"}/${last.serversTotal} healthy`;
  const latestRaftIndex = row.samples.findLast(({ raftIndex }) => raftIndex !== null)?.raftIndex ?? null;
  const index =
    first.raftIndex === null || first.raftIndex === latestRaftIndex
      ? formatNumber(latestRaftIndex)
      : `${formatNumber(first.raftIndex)}, then ${formatNumber(latestRaftIndex)}`;
  const leader =
    last.leader === null ? (
      <span className="c-bad">{last.problem ?? "No cluster leader"}</span>
    ) : (
      <span className="mono" title={last.leader}>
        {row.leaderName ?? last.leader}
      </span>
    );
  return [
    { label: "Leader", value: leader },
    { label: "Servers", value: <span className="tn">{servers}</span> },
    { label: "Leader changes", value: <span className="tn">{formatNumber(row.leaderChanges)}</span> },
    { label: "Raft index", value: <span className="tn">{index}</span> },
  ];
}

function Chart({ chart, isLive, lastAt }: { chart: ChecksChart; isLive: boolean; lastAt: string }) {
  const { last, low, appliedX } = chart;
  return (
    <div className={classes.chart}>
      <div className="row between">
        <span className="t2 fs12">Passing service checks</span>
        <span className="tn">
          <b className="med">{formatNumber(last.value)}</b>
          {last.total !== null && <span className="t3"> of {formatNumber(last.total)}</span>}
        </span>
      </div>
      <svg viewBox={`0 0 ${chartWidth} ${chartHeight - 14}`} role="img" aria-label={chart.text}>
        <path d={`M0 ${chart.gridY}H${chartWidth}`} className={classes.chartGrid} />
        {appliedX !== null && (
          <>
            <path d={`M${appliedX} 0V56`} className={classes.chartMark} />
            <text x={chart.appliedText.x} y={54} textAnchor={chart.appliedText.anchor}>
              applied
            </text>
          </>
        )}
        <path d={chart.path} className={classes.chartLine} />
        <circle cx={last.x} cy={last.y} r={2.5} className={classes.chartDot} />
        {low !== null && (
          <text x={low.textX} y={54}>
            {formatNumber(low.value)}
          </text>
        )}
      </svg>
      <div className="row between t3 fs12">
        <Time at={chart.fromAt} />
        {isLive ? <span>now</span> : <Time at={lastAt} />}
      </div>
    </div>
  );
}
