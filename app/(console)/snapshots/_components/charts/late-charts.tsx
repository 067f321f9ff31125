"use client";

import { type ComponentProps, lazy } from "react";
import { LazyContent } from "#app/_ui/layout/lazy.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import classes from "./charts.module.css";

const ChartsPanel = lazy(() =>
  import("./charts-panel.tsx").then((module) => ({ default: module.ChartsPanel })),
);

/** Loaded after the rows, because the rows matter more. */
export function LateCharts(props: ComponentProps<typeof ChartsPanel>) {
  const space = <Panel className={classes.waiting} aria-hidden="true" />;
  if (props.charts === undefined) return space;
  return (
    <LazyContent fallback={space}>
      <ChartsPanel {...props} />
    </LazyContent>
  );
}
