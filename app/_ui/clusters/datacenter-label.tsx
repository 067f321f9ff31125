"use client";

import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import type { DatacenterToLabel } from "#core/kernel/text/datacenter-label.ts";

/** A datacenter's label on one line. Without enough space it loses its start, because names differ at their end. */
export function DatacenterLabel({ dc, className = "" }: { dc: DatacenterToLabel; className?: string }) {
  const label = formatDatacenterLabel(dc);
  return (
    <span className={`trunc-start ${className}`} title={label}>
      <bdi>{label}</bdi>
    </span>
  );
}
