import {
  buildLinePath,
  createLinearScale,
  findMinMax,
  type Point,
  type Scale,
} from "#app/_ui/text/chart-math.ts";
import { formatNumber } from "#app/_ui/text/format.ts";
import type { Times } from "#app/_ui/text/times.ts";
import type { RestoreSample } from "#core/restore/full/contract.ts";

export const chartWidth = 328;
export const chartHeight = 70;
const plotTop = 8;
const plotBottom = 44;
const rightGap = 4;

export type ChecksChart = {
  path: string;
  /** The height at which all checks pass. */
  gridY: number;
  last: { x: number; y: number; value: number; total: number | null };
  /** The lowest value, if it is below the last one. */
  low: { x: number; value: number; textX: number } | null;
  /** The time of the restore, if it is in the visible range. */
  appliedX: number | null;
  appliedText: { x: number; anchor: "start" | "end" };
  fromAt: string;
  /** The same in a sentence. */
  text: string;
};

/** The passing checks since the restore; null with fewer than two samples. */
export function buildChecksChart(
  samples: readonly RestoreSample[],
  appliedAt: string | null,
  times: Times,
): ChecksChart | null {
  const points = samples
    .map((sample) =>
      sample.checksPassing === null ? null : { atMs: Date.parse(sample.at), value: sample.checksPassing },
    )
    .filter((point) => point !== null);
  const [first] = points;
  const last = points.at(-1);
  if (first === undefined || last === undefined || points.length < 2) return null;
  const total = samples.findLast((sample) => sample.checksTotal !== null)?.checksTotal ?? null;
  const x = createLinearScale(findMinMax(points.map((point) => point.atMs)), [0, chartWidth - rightGap]);
  const y = createLinearScale(computeValueRange(points, total), [plotBottom, plotTop]);
  const low = points.reduce(
    (lowestPoint, point) => (point.value < lowestPoint.value ? point : lowestPoint),
    first,
  );
  const appliedX = computeRestoreMarkerX(points, x, appliedAt);
  const appliedText = positionRestoreMarkerLabel(appliedX ?? 0);
  const lowX = x(low.atMs);
  return {
    path: buildLinePath(points, x, y),
    gridY: y(total ?? Math.max(...points.map((point) => point.value))),
    last: { x: x(last.atMs), y: y(last.value), value: last.value, total },
    low:
      low.value < last.value ? { x: lowX, value: low.value, textX: computeLowLabelX(lowX, appliedX) } : null,
    appliedX,
    appliedText,
    fromAt: new Date(first.atMs).toISOString(),
    text: describeChart(last, low, total, times),
  };
}

function computeRestoreMarkerX(points: readonly Point[], x: Scale, appliedAt: string | null): number | null {
  if (appliedAt === null) return null;
  const atMs = Date.parse(appliedAt);
  const [from, to] = findMinMax(points.map((point) => point.atMs));
  return atMs >= from && atMs <= to ? x(atMs) : null;
}

const wordWidth = 44;

/** Places the label left of its line if there is room. */
function positionRestoreMarkerLabel(x: number): ChecksChart["appliedText"] {
  return x < wordWidth ? { x: x + 5, anchor: "start" } : { x: x - 5, anchor: "end" };
}

/** Places the label right of the lowest point and of the other label, inside the chart. */
function computeLowLabelX(lowX: number, appliedX: number | null): number {
  const occupiedWidth = appliedX !== null && appliedX < wordWidth ? appliedX + wordWidth : 0;
  return Math.min(Math.max(lowX + 10, occupiedWidth), chartWidth - 36);
}

/** A constant line is at the top, not in the middle, because all checks pass. */
function computeValueRange(points: readonly Point[], total: number | null): [number, number] {
  const [low, high] = findMinMax(points.map((point) => point.value));
  const top = Math.max(high, total ?? high);
  return [low === top ? low - 1 : low, top];
}

function describeChart(last: Point, low: Point, total: number | null, times: Times): string {
  const totalSuffix = total === null ? "" : ` of ${formatNumber(total)}`;
  const now = `${formatNumber(last.value)}${totalSuffix} service checks passing`;
  return low.value < last.value
    ? `${now}, lowest ${formatNumber(low.value)} at ${times.exact(low.atMs)}`
    : `${now}, never lower since the restore`;
}
