"use client";

import { isContactLoud, isKept } from "#app/_client/snapshot-facts.ts";
import { Facts } from "#app/_ui/layout/facts.tsx";
import { Panel, PanelFooter, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { StateBadge } from "#app/_ui/status/state-badge.tsx";
import { formatDuration, formatNumber } from "#app/_ui/text/format.ts";
import { useTimes } from "#app/_ui/text/time.tsx";
import type { Times } from "#app/_ui/text/times.ts";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { headerValue } from "../../_lib/headers.ts";
import classes from "./detail.module.css";

type Props = { row: SnapshotDetail };

const isStalenessHeader = (name: string): boolean =>
  /^x-consul-(?:index|knownleader|lastcontact)$/i.test(name);

/** How current the archive is: the index, whether a leader was known, and the last contact with it. */
export function StalenessPanel({ row }: Props) {
  const times = useTimes();
  const headers = row.responseHeaders.filter(([name]) => isStalenessHeader(name));
  if (row.mode === "file" || headers.length === 0) return null;
  return (
    <Panel>
      <PanelHeader title="Staleness" actions={<StalenessBadge row={row} />} />
      <Headers headers={headers} />
      {isKept(row) && <PanelFooter>{stalenessWords(row, times)}</PanelFooter>}
    </Panel>
  );
}

/** The rest of Consul's response headers. */
export function HeadersPanel({ row }: Props) {
  const headers = row.responseHeaders.filter(([name]) => !isStalenessHeader(name));
  if (headers.length === 0) return null;
  return (
    <Panel>
      <PanelHeader title="Other response headers" />
      <Headers headers={headers} />
    </Panel>
  );
}

function Headers({ headers }: { headers: SnapshotDetail["responseHeaders"] }) {
  const facts = headers.map(([name, value], at) => ({
    key: `${at}-${name}`,
    label: <span className="mono">{name}</span>,
    value: headerValue(name, value),
  }));
  return <Facts className={classes.facts} facts={facts} />;
}

function StalenessBadge({ row }: { row: SnapshotDetail }) {
  if (!isKept(row)) return null;
  if (row.state === "stale") return <StateBadge state="stale" />;
  if (isContactLoud(row))
    return <StateBadge state="stale" word={`${formatDuration(row.lastContactMs)} stale`} />;
  return <StateBadge state="verified" word={row.mode === "consistent" ? "None" : "Low"} />;
}

/** Says in one sentence which data may be missing. */
function stalenessWords(row: SnapshotDetail, times: Times): string {
  const time = times.exact(row.takenAt);
  if (row.mode === "consistent")
    return `Taken from the leader. Includes everything committed before ${time}.`;
  if (row.behindIndex != null)
    return `The server was at raft index ${formatNumber(row.raftIndex)}, behind the previous good snapshot at ${formatNumber(row.behindIndex)}. Unless the datacenter was rebuilt, the writes in between are missing.`;
  if (row.knownLeader === false) {
    return `The server had no known leader${heardWords(row)}. Writes committed on other servers since then are missing.`;
  }
  const limit =
    row.maxStaleMs === null
      ? ""
      : `, ${row.state === "stale" ? "above" : "within"} the limit of ${formatDuration(row.maxStaleMs)}`;
  return `The server's last contact with the leader was ${formatDuration(row.lastContactMs ?? 0)} earlier${limit}. Writes since then may be missing.`;
}

function heardWords(row: SnapshotDetail): string {
  return row.lastContactMs === null || row.lastContactMs === 0
    ? ""
    : ` and its last contact with a leader was ${formatDuration(row.lastContactMs)} earlier`;
}
