import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import type { Origin } from "#core/inspect/origin/contract.ts";
import { describeOriginSource } from "#core/inspect/origin/names.ts";

/** Where the data of a restore is from, such as `production/dc1`. null if that is the target, or wasn't recorded. */
export const describeForeignSource = (origin: Origin | null | undefined): string | null =>
  origin == null || origin.kind === "same" ? null : describeOriginSource(origin, formatDatacenterLabel);

/** The same as the end of a sentence about the restore. Empty if there is nothing to add. */
export function formatForeignSourceSuffix(origin: Origin | null | undefined): string {
  const source = describeForeignSource(origin);
  return source === null ? "" : ` with data from ${source}`;
}
