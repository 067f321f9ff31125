import { type StateName, snapshotState } from "#app/_ui/status/states.ts";
import { formatAge, formatBytes, formatChange } from "#app/_ui/text/format.ts";
import { datacenterOf } from "#app/_ui/text/snapshot-name.ts";
import type { Times } from "#app/_ui/text/times.ts";
import type { SnapshotDetail, SnapshotRow } from "#core/backup/snapshots/contract.ts";
import type { ComparisonSide } from "#core/inspect/comparisons/contract.ts";
import { parseRestoreNote } from "#core/kernel/restore-note.ts";

export type Side = Omit<ComparisonSide, "state"> & { state: StateName };

/** A snapshot of the history as a side. */
export function toSide(row: SnapshotRow | SnapshotDetail): Side {
  const { id, clusterId, clusterName, datacenter, takenAt, raftIndex, archiveBytes, byName, note, source } =
    row;
  return {
    snapshotId: id,
    clusterId,
    clusterName,
    datacenter,
    takenAt,
    raftIndex,
    archiveBytes,
    state: snapshotState(row),
    byName,
    note,
    source,
  };
}

/** `dc1, 00:02:11`, with the date unless it is today; `dc1, now` for a live cluster that hasn't been read yet. */
export function sideName(side: Pick<Side, "clusterName" | "datacenter" | "takenAt">, times: Times): string {
  const datacenter = datacenterOf(side);
  if (side.takenAt === null) return `${datacenter}, now`;
  return `${datacenter}, ${times.exact(side.takenAt)}`;
}

const sourceVerbs = new Map([
  ["upload", "Uploaded"],
  ["api", "Taken through the API"],
  ["safety", "Safety snapshot taken"],
]);

/** `Taken by ops-primary · “before checkout cutover” · 212.4 MB · 2.5 MB larger than A` */
export function sideFacts(side: Side, against: Side | null): string {
  if (side.snapshotId === null) {
    const size = side.archiveBytes === null ? [] : [formatBytes(side.archiveBytes)];
    return ["Live cluster (temporary snapshot for this comparison)", ...size].join(", ");
  }
  const facts = [
    side.byName === "schedule" && side.source === "schedule"
      ? "Scheduled"
      : `${sourceVerbs.get(side.source) ?? "Taken"} by ${side.byName}`,
  ];
  const restore = parseRestoreNote(side.note);
  if (restore !== null) facts.push(`${restore.when} a restore`);
  else if (side.note !== "") facts.push(`“${side.note}”`);
  if (side.archiveBytes !== null) facts.push(formatBytes(side.archiveBytes));
  if (against !== null && against.archiveBytes !== null && side.archiveBytes !== null) {
    const change = side.archiveBytes - against.archiveBytes;
    facts.push(
      change === 0
        ? "same size as A"
        : `${formatBytes(Math.abs(change))} ${change > 0 ? "larger" : "smaller"} than A`,
    );
  }
  return facts.join(" · ");
}

/** `2 h 29 min apart, raft index +4,307`, or the known part of it. */
export function apartWords(a: Side | null, b: Side | null): string | undefined {
  if (a === null || b === null) return undefined;
  const words: string[] = [];
  if (a.takenAt !== null && b.takenAt !== null) {
    const ms = Date.parse(b.takenAt) - Date.parse(a.takenAt);
    const apart =
      Math.abs(ms) < 1_000
        ? "Taken within the same second"
        : `${formatAge(Math.abs(ms), { units: 2 })} apart`;
    words.push(ms <= -1_000 ? `${apart}, B is older` : apart);
  }
  if (a.raftIndex !== null && b.raftIndex !== null) {
    const change = b.raftIndex - a.raftIndex;
    words.push(change === 0 ? "same raft index" : `raft index ${formatChange(change)}`);
  }
  return words.length === 0 ? undefined : words.join(", ");
}
