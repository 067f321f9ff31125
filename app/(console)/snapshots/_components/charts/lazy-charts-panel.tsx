"use client";

import { type ComponentProps, lazy } from "react";
import { LazyContent } from "#app/_ui/layout/lazy.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import type { SnapshotTrends } from "#core/backup/snapshots/contract.ts";
import classes from "./charts.module.css";

const ChartsPanel = lazy(() =>
  import("./charts-panel.tsx").then((module) => ({ default: module.ChartsPanel })),
);

type Props = Omit<ComponentProps<typeof ChartsPanel>, "answer"> & { answer: SnapshotTrends | undefined };

/** Loaded after the rows, because the rows matter more. */
export function LazyChartsPanel({ answer, ...props }: Props) {
  const space = <Panel className={classes.waiting} aria-hidden="true" />;
  if (answer === undefined) return space;
  if (props.expanded === null && answer.trends.every(({ points }) => points.length < 2)) return null;
  return (
    <LazyContent fallback={space}>
      <ChartsPanel answer={answer} {...props} />
    </LazyContent>
  );
}
