import {
  createLinearScale,
  findMinMax,
  type Point,
  roundUpToNiceStep,
  type Scale,
  tickSteps,
} from "#app/_ui/text/chart-math.ts";
import { formatBytes, formatDuration } from "#app/_ui/text/format.ts";
import type { Measure } from "#core/backup/snapshots/names.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";

type Tick = { value: number; label: string };

const stepsMax = 3;

/** Times start at 0. Sizes cover at least 1 %, so that a change of a few bytes doesn't look steep. */
function computeDomain(points: readonly Point[], measure: Measure): [number, number] {
  const [low, high] = findMinMax(points.map(({ value }) => value));
  if (measure !== "size") return [0, Math.max(1, high)];
  const margin = Math.max(0, high * 0.01 - (high - low)) / 2;
  return [low - margin, high + margin];
}

/** For sizes in a low lane. It is logarithmic, so that one peak doesn't flatten the growth around it. */
export function createLogSizeScale(points: readonly Point[], range: readonly [number, number]): Scale {
  const [low, high] = computeDomain(points, "size");
  const scale = createLinearScale([Math.log1p(low), Math.log1p(high)], range);
  return (value) => scale(Math.log1p(value));
}

/** Round values that enclose the points, with their units. */
export function computeValueTicks(points: readonly Point[], measure: Measure): Tick[] {
  if (points.length === 0) return [];
  const [low, high] = computeDomain(points, measure);
  const minStep = (high - low) / stepsMax;
  const isMinutes = measure !== "size" && high > minuteMs;
  const step = (isMinutes && tickSteps.find((ms) => ms >= minStep)) || roundUpToNiceStep(minStep);
  const first = Math.floor(low / step);
  return Array.from({ length: Math.ceil(high / step) - first + 1 }, (_, n) => {
    const value = (first + n) * step;
    const label =
      measure === "size"
        ? formatBytes(value, { digits: 3 }).replace(/(\.\d*[1-9])0* |\.0+ /, "$1 ")
        : formatDuration(value);
    return { value, label };
  });
}
