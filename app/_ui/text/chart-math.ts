import { dayMs, hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { type TimeZoneConverter, toUtcMoments } from "#core/kernel/time/time-zone.ts";

/** A value at a moment; charts draw from these. */
export type Point = { atMs: number; value: number };

export type Scale = (value: number) => number;

/** Maps a domain to pixels. A domain without width maps to the middle, so a single point is still drawn. */
export function createLinearScale(
  domain: readonly [number, number],
  range: readonly [number, number],
): Scale {
  const [d0, d1] = domain;
  const [r0, r1] = range;
  if (d1 === d0) return () => (r0 + r1) / 2;
  return (value) => r0 + ((value - d0) / (d1 - d0)) * (r1 - r0);
}

/** Draws an SVG path through the points. One decimal is precise enough and keeps the markup small. */
export function buildLinePath(points: readonly Point[], x: Scale, y: Scale): string {
  return points
    .map((point, i) => `${i === 0 ? "M" : "L"}${x(point.atMs).toFixed(1)} ${y(point.value).toFixed(1)}`)
    .join("");
}

export function findMinMax(values: readonly number[]): [number, number] {
  let low = Number.POSITIVE_INFINITY;
  let high = Number.NEGATIVE_INFINITY;
  for (const value of values) {
    if (value < low) low = value;
    if (value > high) high = value;
  }
  return low > high ? [0, 0] : [low, high];
}

/** The smallest of 1, 2, 5, 10, 20 … that is at least `least`. */
export function roundUpToNiceStep(least: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, least)));
  return power * ([1, 2, 5].find((factor) => factor * power >= least) ?? 10);
}

export const tickSteps = [
  1 * minuteMs,
  5 * minuteMs,
  15 * minuteMs,
  30 * minuteMs,
  1 * hourMs,
  2 * hourMs,
  4 * hourMs,
  8 * hourMs,
  12 * hourMs,
  1 * dayMs,
  2 * dayMs,
  4 * dayMs,
  7 * dayMs,
  14 * dayMs,
  30 * dayMs,
  61 * dayMs,
  91 * dayMs,
  183 * dayMs,
];

const yearMs = 365 * dayMs;

/** Round times of the zone for the axis. Their number is limited to about `most`. */
export function computeTimeTicks(
  fromMs: number,
  toMs: number,
  most: number,
  zone: TimeZoneConverter,
): { stepMs: number; at: number[] } {
  const stepMs =
    tickSteps.find((step) => (toMs - fromMs) / step <= most) ??
    roundUpToNiceStep((toMs - fromMs) / most / yearMs) * yearMs;
  const at: number[] = [];
  const last = zone.toLocal(toMs);
  for (let tick = Math.ceil(zone.toLocal(fromMs) / stepMs) * stepMs; tick <= last; tick += stepMs)
    at.push(
      ...toUtcMoments(zone, tick)
        .filter((tickMs) => tickMs >= fromMs && tickMs <= toMs)
        .slice(0, 1),
    );
  return { stepMs, at };
}

type Pixel = { x: number; y: number };

/** The mark nearest to the pointer. Vertical distance counts less, so that a pointer can follow a line from above it. */
export function findNearestMark<Mark extends Pixel>(
  marks: readonly Mark[],
  pointer: Pixel,
): Mark | undefined {
  const measureDistance = ({ x, y }: Pixel): number => Math.hypot(x - pointer.x, (y - pointer.y) / 4);
  return marks.toSorted((a, b) => measureDistance(a) - measureDistance(b))[0];
}
