"use client";

import { useQuery } from "@tanstack/react-query";
import { lazy, Suspense } from "react";
import { snapshotDetailQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import { useSelectedItems } from "../_lib/selection-store.ts";

const PartialRestoreTray = lazy(() =>
  import("./partial-restore-tray.tsx").then((module) => ({ default: module.PartialRestoreTray })),
);

/** The items selected for a partial restore. Loads nothing while there are none. */
export function SelectionTray({ id }: { id: string }) {
  const chosen = useSelectedItems(id);
  const { data } = useQuery({ ...snapshotDetailQuery(id), enabled: chosen.length > 0 });
  if (chosen.length === 0 || data === undefined) return null;
  return (
    <Suspense>
      <PartialRestoreTray row={data} chosen={chosen} />
    </Suspense>
  );
}
