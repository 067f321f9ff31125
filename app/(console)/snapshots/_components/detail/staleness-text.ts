import { formatDuration, formatNumber } from "#app/_ui/text/format.ts";
import type { Times } from "#app/_ui/text/times.ts";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";

/** Says in one sentence which data may be missing. */
export function describeSnapshotStaleness(row: SnapshotDetail, times: Times): string {
  const time = times.exact(row.takenAt);
  if (row.mode === "file")
    return "This file is from a stale snapshot, so writes from shortly before it may be missing.";
  if (row.mode === "consistent")
    return `Taken from the leader. Includes everything committed before ${time}.`;
  if (row.behindIndex != null)
    return `The server was at raft index ${formatNumber(row.raftIndex)}, behind the previous good snapshot at ${formatNumber(row.behindIndex)}. Unless the datacenter was rebuilt, the writes in between are missing.`;
  if (row.knownLeader === false) {
    return `The server had no known leader${describeLastContact(row)}. Writes committed on other servers since then are missing.`;
  }
  const limit =
    row.maxStaleMs === null
      ? ""
      : `, ${row.state === "stale" ? "above" : "within"} the limit of ${formatDuration(row.maxStaleMs)}`;
  return `The server's last contact with the leader was ${formatDuration(row.lastContactMs ?? 0)} earlier${limit}. Writes since then may be missing.`;
}

function describeLastContact(row: SnapshotDetail): string {
  return row.lastContactMs === null || row.lastContactMs === 0
    ? ""
    : ` and its last contact with a leader was ${formatDuration(row.lastContactMs)} earlier`;
}
