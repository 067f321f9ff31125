import classes from "./charts.module.css";
import type { ChartLane, MarkKind } from "./lanes.ts";

/** Paths around a point, in the order of drawing. Each kind has its own shape, so that none relies on its color. */
const shapes: readonly (readonly [MarkKind, string])[] = [
  ["snapshot", "h0"],
  ["file", "m-2.5 0a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0-5 0"],
  ["stale", "m0-4l4 4-4 4-4-4z"],
  ["unusable", "m-3-3h6v6h-6z"],
  ["failed", "m-3-3l6 6m0-6l-6 6"],
  ["restore", "m-4-3h8l-4 7z"],
];

/** One path for each kind keeps the markup small. */
export function ChartMarks({ marks }: { marks: readonly { kind: MarkKind; x: number; y: number }[] }) {
  return shapes.map(([kind, shape]) => {
    const path = marks
      .filter((mark) => mark.kind === kind)
      .map(({ x, y }) => `M${x.toFixed(1)} ${y.toFixed(1)}${shape}`)
      .join("");
    return path !== "" && <path key={kind} className={classes.mark} data-kind={kind} d={path} />;
  });
}

/** Explains the marks that these lanes have. */
export function ChartLegend({ lanes }: { lanes: readonly ChartLane[] }) {
  const kinds = new Set(lanes.flatMap(({ marks }) => marks.map(({ kind }) => kind)));
  return shapes
    .filter(([kind]) => kind !== "snapshot" && kinds.has(kind))
    .map(([kind]) => (
      <span key={kind} className={classes.key}>
        <svg width="10" height="10" aria-hidden="true">
          <ChartMarks marks={[{ kind, x: 5, y: 5 }]} />
        </svg>
        {kind}
      </span>
    ));
}
