"use client";

import { lazy } from "react";
import { LazyContent } from "#app/_ui/layout/lazy.tsx";
import type { DrillRow } from "#core/restore/drills/contract.ts";

const DrillSteps = lazy(() => import("./drill-steps.tsx").then((module) => ({ default: module.DrillSteps })));

/** Most pages that could show a running drill never do. */
export function DrillProgress({ row }: { row: DrillRow }) {
  return (
    <LazyContent>
      <DrillSteps row={row} />
    </LazyContent>
  );
}
