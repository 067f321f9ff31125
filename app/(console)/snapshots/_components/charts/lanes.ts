import type { Point } from "#app/_ui/text/chart-math.ts";
import { formatBytes, formatDuration } from "#app/_ui/text/format.ts";
import { formatSnapshotDatacenter } from "#app/_ui/text/snapshot-name.ts";
import type { Trend, TrendPoint } from "#core/backup/snapshots/contract.ts";
import { type Measure, measureNames } from "#core/backup/snapshots/names.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";

export const measures: Record<Measure, { title: string; format: (value: number | null) => string }> = {
  size: { title: "Archive size", format: formatBytes },
  duration: { title: "Duration", format: formatDuration },
  staleness: { title: "Staleness", format: formatDuration },
};

export type MarkKind = "snapshot" | "file" | "stale" | "failed" | "unusable" | "restore";

/** A snapshot or a restore in the chart. */
type ChartMark = {
  kind: MarkKind;
  href: string;
  atMs: number;
  value: number | null;
  title: string;
  /** `size 9.1 KB, duration 40 ms` */
  figures: string;
};

export type ChartLane = {
  key: string;
  name: string;
  /** Oldest first. */
  marks: ChartMark[];
  /** The marks that have a value. */
  points: Point[];
  /** The same without files, which may be from other servers. */
  line: Point[];
};

const titles: Record<MarkKind, string> = {
  snapshot: "Snapshot",
  file: "File",
  stale: "Stale snapshot",
  failed: "Failed snapshot",
  unusable: "Corrupt or missing archive",
  restore: "Restore",
};

export function toDatacenterChartSeries(trend: Trend, measure: Measure): ChartLane {
  const toPoints = (snapshots: readonly TrendPoint[]): Point[] =>
    snapshots
      .map(({ takenAt, [measure]: value }) => (value === null ? null : { atMs: Date.parse(takenAt), value }))
      .filter((point) => point !== null);
  const marks = [
    ...trend.points.map((point) => toSnapshotMark(point, measure)),
    ...trend.restores.map(toRestoreMark),
  ];
  return {
    key: toScopeKey(trend),
    name:
      trend.clusterId === null && trend.datacenter !== null
        ? `${trend.datacenter} (no cluster)`
        : formatSnapshotDatacenter(trend),
    marks: marks.sort((a, b) => a.atMs - b.atMs),
    points: toPoints(trend.points),
    line: toPoints(trend.points.filter(({ isFile }) => !isFile)),
  };
}

function toMarkKind({ state, isFile }: TrendPoint): MarkKind {
  if (state === "failed" || state === "stale") return state;
  if (state === "corrupt") return "unusable";
  return isFile ? "file" : "snapshot";
}

function toSnapshotMark(point: TrendPoint, measure: Measure): ChartMark {
  const kind = toMarkKind(point);
  return {
    kind,
    href: `/snapshots/${point.id}`,
    atMs: Date.parse(point.takenAt),
    value: point[measure],
    title: titles[kind],
    figures: measureNames
      .filter((name) => point[name] !== null)
      .map((name) => `${name} ${measures[name].format(point[name])}`)
      .join(", "),
  };
}

const toRestoreMark = ({ id, sentAt, state }: Trend["restores"][number]): ChartMark => ({
  kind: "restore",
  href: `/restores/${id}`,
  atMs: Date.parse(sentAt),
  value: null,
  title: `${titles.restore} (${state})`,
  figures: "",
});
