"use client";

import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { useCan } from "#app/_client/session/use-viewer.ts";
import {
  isArchiveExpected,
  isSnapshotInProgress,
  isSnapshotRestorable,
  shouldHighlightStaleness,
} from "#app/_client/shared-data/snapshot-state.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { runDrillHash } from "#app/_ui/restores/run-drill-hash.ts";
import { StateBadge } from "#app/_ui/status/state-badge.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { Age } from "#app/_ui/text/age.tsx";
import { formatBytes, formatDuration, formatNumber, unknownText } from "#app/_ui/text/format.ts";
import { describeSnapshotSource } from "#app/_ui/text/snapshot-name.ts";
import { Ago, Time } from "#app/_ui/text/time.tsx";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { isTakenByLossCheck } from "#core/backup/snapshots/names.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { drillMarks } from "../../_lib/drill-marks.ts";
import { getOriginalFileName } from "../../_lib/original-file-name.ts";
import { formatStalenessBadge } from "../../_lib/staleness-badge.ts";
import { snapshotCopiesQuery } from "../../queries.ts";
import classes from "./detail.module.css";

type Props = { row: SnapshotDetail; onDrill: () => void };

/** The most important facts. Those that Consul reported have its header below them. */
export function FactsStrip({ row, onDrill }: Props) {
  const isAutomatic = row.source === "schedule" || isTakenByLossCheck(row);
  return (
    <Panel aria-label="Summary">
      <dl className={classes.strip}>
        <Fact label="Taken" value={<Age at={row.takenAt} suffix=" ago" />}>
          {row.mode === "file" && `${describeSnapshotSource(row)} `}by{" "}
          {isAutomatic ? describeSnapshotSource(row).toLowerCase() : row.byName}
        </Fact>
        <Fact label="Staleness" value={<Staleness row={row} />}>
          {row.mode === "file" ? getOriginalFileName(row) : <Header row={row} name="x-consul-lastcontact" />}
        </Fact>
        <Fact
          label="Leader"
          value={
            row.knownLeader === false ? (
              <StateBadge state="stale" word="No leader" />
            ) : (
              row.leaderName || row.leader || unknownText
            )
          }
        >
          <Header row={row} name="x-consul-knownleader" />
        </Fact>
        <Fact label="Raft index" value={formatNumber(row.raftIndex ?? row.meta?.index)}>
          <Header row={row} name="x-consul-index" />
        </Fact>
        <Fact label="Archive" value={formatBytes(row.archiveBytes)}>
          {isArchiveExpected(row) && <OffHostCopies id={row.id} />}
        </Fact>
        {isArchiveExpected(row) ? (
          <RestoreProofFact row={row} onDrill={onDrill} />
        ) : (
          <Fact label={isSnapshotInProgress(row) ? "Running for" : "Duration"} value={renderDuration(row)}>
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
function RestoreProofFact({ row, onDrill }: Props) {
  const { drill, restored } = row;
  const canDrill = useCan("drill.run", row).allowed && isSnapshotRestorable(row);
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
        {canDrill ? (
          <a
            className="link"
            href={runDrillHash}
            onClick={(event) => {
              event.preventDefault();
              onDrill();
            }}
          >
            Run drill…
          </a>
        ) : (
          "no drill or restore"
        )}
      </Fact>
    );
  return (
    <Fact label={label} value={<StateText {...drillMarks[drill.state]} />}>
      <Time at={drill.at} />, in {formatDuration(drill.ms)}
    </Fact>
  );
}

function Staleness({ row }: { row: SnapshotDetail }) {
  const isLoud = row.state === "stale" || shouldHighlightStaleness(row);
  const origin = row.isFoundCopy ? "mode unknown" : "from a file";
  return (
    <>
      {isLoud ? (
        <StateBadge state="stale" word={formatStalenessBadge(row)} />
      ) : (
        formatDuration(row.lastContactMs)
      )}{" "}
      <span className={classes.mode}>· {row.mode === "file" ? origin : `${row.mode} mode`}</span>
    </>
  );
}

/** @param name in lower case. The header is shown as Consul sent it. */
function Header({ row, name }: { row: SnapshotDetail; name: string }) {
  const header = row.responseHeaders.find(([sent]) => sent.toLowerCase() === name);
  return header && <span className="mono">{header.join(": ")}</span>;
}

/** Only a verified copy counts. */
function OffHostCopies({ id }: { id: string }) {
  const copies = useQuery(snapshotCopiesQuery(id)).data?.rows.filter(({ isElsewhere }) => isElsewhere);
  if (copies === undefined) return null;
  const verified = copies.filter(({ state }) => state === "good").length;
  if (verified > 0) return formatCountWithNoun(verified, "off-host copy", "off-host copies");
  return copies.length === 0 ? "no off-host copy" : "no verified off-host copy";
}

function renderDuration(row: SnapshotDetail): ReactNode {
  if (row.durationMs !== null) return formatDuration(row.durationMs);
  if (row.progress !== null) return <Ago at={row.progress.startedAt} units={2} />;
  return unknownText;
}
