import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import type { Point } from "#app/_ui/text/chart-math.ts";
import type { SnapshotCharts } from "#core/backup/snapshots/contract.ts";
import { keyOf } from "#core/kernel/permission.ts";

export type Span = { fromMs: number; toMs: number };

export type Lane = {
  key: string;
  name: string;
  points: Point[];
  /** The last of each UTC day. */
  staleAt: number[];
  failedAt: number[];
};

/** The lanes of a time range, without datacenters that have no snapshot in it. */
export function toLanes(datacenters: SnapshotCharts["charted"], span: Span): Lane[] {
  const inside = (ms: number): boolean => ms >= span.fromMs && ms <= span.toMs;
  return datacenters
    .map((one) => {
      const sizes = one.sizes
        .map((size) => ({ ...size, atMs: Date.parse(size.takenAt) }))
        .filter((size) => inside(size.atMs))
        .sort((a, b) => a.atMs - b.atMs);
      const times = (of: "staleAt" | "failedAt"): number[] =>
        one.days.flatMap((day) => (day[of] === null ? [] : [Date.parse(day[of])])).filter(inside);
      return {
        key: keyOf(one),
        name: datacenterLabel(one),
        points: sizes.map((size) => ({ atMs: size.atMs, value: size.archiveBytes })),
        staleAt: times("staleAt"),
        failedAt: times("failedAt"),
      };
    })
    .filter((lane) => lane.points.length > 0 || lane.failedAt.length > 0);
}
