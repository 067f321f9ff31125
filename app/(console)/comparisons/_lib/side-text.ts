import { type StateName, toSnapshotStateName } from "#app/_ui/status/states.ts";
import { formatBytes } from "#app/_ui/text/format.ts";
import { formatSnapshotDatacenter } from "#app/_ui/text/snapshot-name.ts";
import type { Times } from "#app/_ui/text/times.ts";
import type { SnapshotDetail, SnapshotRow } from "#core/backup/snapshots/contract.ts";
import { isTakenByLossCheck, lossCheckLabel } from "#core/backup/snapshots/names.ts";
import type { Comparison, ComparisonSide } from "#core/inspect/comparisons/contract.ts";
import { parseRestoreNote } from "#core/kernel/text/restore-note.ts";

export type DisplayedSide = Omit<ComparisonSide, "state"> & { state: StateName };

/** A snapshot of the history as a side. */
export function toDisplayedSide(row: SnapshotRow | SnapshotDetail): DisplayedSide {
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
    state: toSnapshotStateName(row),
    byName,
    note,
    source,
  };
}

/** `dc1, 00:02:11`, with the date unless it is today; `dc1, now` for a live cluster that hasn't been read yet. */
export function formatSideName(
  side: Pick<DisplayedSide, "clusterName" | "datacenter" | "takenAt">,
  times: Times,
): string {
  const datacenter = formatSnapshotDatacenter(side);
  if (side.takenAt === null) return `${datacenter}, now`;
  return `${datacenter}, ${times.exact(side.takenAt)}`;
}

const sourceVerbs = new Map([
  ["upload", "Uploaded"],
  ["api", "Taken through the API"],
  ["safety", "Safety snapshot taken"],
]);

/** `Taken by ops-primary · “before checkout cutover” · 212.4 MB` */
export function describeSideDetails(side: DisplayedSide): string {
  const facts = [
    side.byName === "schedule" && side.source === "schedule"
      ? "Scheduled"
      : `${sourceVerbs.get(side.source) ?? "Taken"} by ${isTakenByLossCheck(side) ? lossCheckLabel : side.byName}`,
  ];
  const restore = parseRestoreNote(side.note);
  if (restore !== null) facts.push(`${restore.when} a restore`);
  else if (side.note !== "") facts.push(`“${side.note}”`);
  if (side.archiveBytes !== null) facts.push(formatBytes(side.archiveBytes));
  return facts.join(" · ");
}

const withoutZone = (time: string): string => time.replace(/ \S+$/, "");

/** `00:52`, with the date unless it is today. The sides below the title name the zone. */
export const formatMinute = (at: string | null, times: Times): string => withoutZone(times.short(at));

/** `00:30` and `00:41`, with seconds if they are in the same minute. */
export function formatSideTimes({ a, b }: Pick<Comparison, "a" | "b">, times: Times): [string, string] {
  const format = times.short(a.takenAt) === times.short(b.takenAt) ? times.exact : times.short;
  return [withoutZone(format(a.takenAt)), withoutZone(format(b.takenAt))];
}

/** `The 00:52:42 UTC snapshot` */
export const describeSideSnapshot = ({ takenAt }: Pick<DisplayedSide, "takenAt">, times: Times): string =>
  `The ${times.exact(takenAt)} snapshot`;
