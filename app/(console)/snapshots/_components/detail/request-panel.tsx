"use client";

import { CopyButton } from "#app/_ui/controls/copy-button.tsx";
import { FactList } from "#app/_ui/layout/facts.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { formatDuration } from "#app/_ui/text/format.ts";
import { describeSnapshotSource } from "#app/_ui/text/snapshot-name.ts";
import { Time } from "#app/_ui/text/time.tsx";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { isTakenByLossCheck, lossCheckLabel } from "#core/backup/snapshots/names.ts";
import { getOriginalFileName } from "../../_lib/original-file-name.ts";
import classes from "./detail.module.css";

/** The origin of the snapshot: the request, the server that answered, and the IDs used in the logs. */
export function SnapshotRequestPanel({ row }: { row: SnapshotDetail }) {
  const renderMono = (text: string) => <span className="mono">{text}</span>;
  const renderWithCopyButton = (text: string, label: string) => (
    <span className={classes.withCopy}>
      {renderMono(text)}
      <CopyButton text={text} label={label} />
    </span>
  );
  const originalName = getOriginalFileName(row);
  const facts = [
    originalName !== null && { label: "Original file", value: renderMono(originalName) },
    originalName === null &&
      row.requestLine !== null && { label: "Request", value: renderMono(row.requestLine) },
    row.answeredBy !== null && { label: "Server", value: renderMono(row.answeredBy) },
    row.responseStatus !== null && {
      label: "Status",
      value: <span className="tn">{row.responseStatus}</span>,
    },
    row.durationMs !== null && { label: "Duration", value: describeRequestDuration(row) },
    row.transfer !== null && {
      label: "Consul timeout",
      value: `${formatDuration(row.transfer.ms)} of ${formatDuration(row.transfer.limitMs)} used`,
    },
    row.fileName !== null && { label: "Download name", value: renderMono(row.fileName) },
    row.mode === "stale" &&
      row.maxStaleMs !== null && {
        label: "Maximum staleness",
        value: formatDuration(row.maxStaleMs),
      },
    row.meta?.createdAt != null && {
      label: "Creation time in the archive",
      value: <Time at={row.meta.createdAt} />,
    },
    row.requestId !== null && {
      label: "Request ID",
      value: renderWithCopyButton(row.requestId, "Copy request ID"),
    },
    { label: "Correlation ID", value: renderWithCopyButton(row.correlationId, "Copy correlation ID") },
  ].filter((fact) => fact !== false);
  return (
    <Panel>
      <PanelHeader
        title={row.mode === "file" ? describeSnapshotSource(row) : "Request"}
        sub={`by ${isTakenByLossCheck(row) ? lossCheckLabel : row.byName}`}
      />
      <FactList className={classes.facts} facts={facts} />
    </Panel>
  );
}

function describeRequestDuration({ durationMs, firstByteMs }: SnapshotDetail): string {
  const first = firstByteMs === null ? "" : `, first byte after ${formatDuration(firstByteMs)}`;
  return `${formatDuration(durationMs)}${first}`;
}
