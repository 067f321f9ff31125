"use client";

import { lazy } from "react";
import { LazyContent } from "#app/_ui/layout/lazy.tsx";
import type { DrillRow } from "#core/restore/drills/contract.ts";

const DrillSteps = lazy(() => import("./drill-steps.tsx").then((module) => ({ default: module.DrillSteps })));

/** Loads the steps on demand, because a page rarely has a running drill to show. */
export function LazyDrillSteps({ row }: { row: DrillRow }) {
  return (
    <LazyContent>
      <DrillSteps row={row} />
    </LazyContent>
  );
}
