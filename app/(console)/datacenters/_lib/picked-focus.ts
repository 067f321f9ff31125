import type { DatacenterUrl } from "#app/_client/datacenter-url.ts";
import type { Timeline } from "#core/monitoring/datacenters/contract.ts";
import type { DifferenceFocus } from "#core/restore/differences/contract.ts";

/** What the user has pointed at: the picked change, or else the searched folder. A row that isn't loaded selects nothing. */
export function focusOf({ row, snapshot }: DatacenterUrl, pages: readonly Timeline[]): DifferenceFocus {
  if (row === null) return pages[0]?.key?.focus ?? {};
  return (
    pages.flatMap(({ rows }) => rows).find(({ id, snapshotId }) => id === row && snapshotId === snapshot)
      ?.focus ?? {}
  );
}
