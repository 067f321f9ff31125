"use client";

import type { ReactNode } from "react";
import { isInProgress, isKept } from "#app/_client/snapshot-facts.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { Age } from "#app/_ui/text/age.tsx";
import { formatBytes, formatDuration, formatNumber, unknownText } from "#app/_ui/text/format.ts";
import { sourceOf } from "#app/_ui/text/snapshot-name.ts";
import { Ago, Time } from "#app/_ui/text/time.tsx";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { drillMarks } from "../../_lib/drill-marks.ts";
import { originalFileName } from "../../_lib/original-file-name.ts";
import classes from "./detail.module.css";

/** The seven most important facts. */
export function FactsStrip({ row }: { row: SnapshotDetail }) {
  return (
    <Panel aria-label="Details">
      <dl className={classes.strip}>
        <Fact label="Taken" value={<Age at={row.takenAt} suffix=" ago" />}>
          <Time at={row.takenAt} />
        </Fact>
        <Fact label="Raft index" value={formatNumber(row.raftIndex ?? row.meta?.index)}>
          {row.meta === null ? "" : `term ${formatNumber(row.meta.term)}`}
        </Fact>
        <Fact label="Archive" value={formatBytes(row.archiveBytes)}>
          {row.stateBytes === null
            ? ""
            : `${formatBytes(row.stateBytes, { digits: row.stateBytes < 1e8 ? 1 : 0 })} uncompressed`}
        </Fact>
        <Fact label="Mode" value={modeTitle(row)}>
          {answeredWords(row)}
        </Fact>
        <Fact label="By" value={row.source === "schedule" ? sourceOf(row) : row.byName}>
          {row.source !== "schedule" && sourceOf(row)}
        </Fact>
        <Fact label="Consul" value={row.consulVersion ?? unknownText} />
        {isKept(row) ? (
          <Proof row={row} />
        ) : (
          <Fact label={isInProgress(row) ? "Running for" : "Duration"} value={tookWords(row)}>
            {row.firstByteMs === null ? "" : `first byte after ${formatDuration(row.firstByteMs)}`}
          </Fact>
        )}
      </dl>
    </Panel>
  );
}

function Fact({ label, value, children }: { label: string; value: ReactNode; children?: ReactNode }) {
  return (
    <div>
      <dt>{label}</dt>
      <dd>{value}</dd>
      <dd className={classes.small}>{children}</dd>
    </div>
  );
}

/** Shows the latest proof: a drill or a successful restore. */
function Proof({ row: { drill, restored } }: { row: SnapshotDetail }) {
  const label = "Restore proven";
  if (restored !== null && restored.at > (drill?.at ?? ""))
    return (
      <Fact label={label} value={<StateText state="pass" word="Restored" />}>
        <Link className="link" href={`/restores/${restored.id}`}>
          <Time at={restored.at} />
        </Link>
      </Fact>
    );
  if (drill === null)
    return (
      <Fact label={label} value="Not yet">
        no drill or restore
      </Fact>
    );
  return (
    <Fact label={label} value={<StateText {...drillMarks[drill.state]} />}>
      <Time at={drill.at} />, in {formatDuration(drill.ms)}
    </Fact>
  );
}

function modeTitle(row: SnapshotDetail): string {
  switch (row.mode) {
    case "consistent":
      return "Consistent";
    case "stale":
      return "Stale";
    case "file":
      return row.isFoundCopy ? "Unknown" : "From file";
    default:
      return row.mode satisfies never;
  }
}

function answeredWords(row: SnapshotDetail): string {
  if (row.mode === "file") return originalFileName(row) ?? "";
  if (row.responseStatus === null) return "no response";
  if (row.responseStatus !== 200) return `responded with ${row.responseStatus}`;
  return row.mode === "consistent" ? "from the leader" : `from ${row.answeredBy ?? "a server"}`;
}

function tookWords(row: SnapshotDetail): ReactNode {
  if (row.durationMs !== null) return formatDuration(row.durationMs);
  if (row.progress !== null) return <Ago at={row.progress.startedAt} units={2} />;
  return unknownText;
}
