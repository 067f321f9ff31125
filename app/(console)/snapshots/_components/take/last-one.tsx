"use client";

import { formatDatacenterLabel } from "#app/_client/datacenter-label.ts";
import type { DatacenterChoice } from "#app/_ui/clusters/datacenter-select.tsx";
import { formatBytes, formatDuration } from "#app/_ui/text/format.ts";
import { Ago } from "#app/_ui/text/time.tsx";
import { useLastGood } from "./use-last-good.ts";

/** `Latest snapshot: 212.4 MB in 7 s, 42 min ago`, as an estimate for the next. */
export function LastOne({ target }: { target: DatacenterChoice | null }) {
  const last = useLastGood(target);
  if (last === undefined || target === null) return null;
  if (last === null) return <>No good snapshot of {formatDatacenterLabel(target)} yet</>;
  const took = last.durationMs === null ? "" : ` in ${formatDuration(last.durationMs)}`;
  return (
    <>
      Latest snapshot: {formatBytes(last.archiveBytes)}
      {took}, <Ago at={last.takenAt} suffix=" ago" />
    </>
  );
}
