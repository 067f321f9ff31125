import type { DatacenterUrl } from "#app/_client/url/datacenter-url.ts";
import type { TimelinePage } from "#core/monitoring/datacenters/contract.ts";
import type { DifferenceFocus } from "#core/restore/differences/contract.ts";

/** What the list of differences focuses on: the picked change, the searched folder, or an offer's lost writes. A row that isn't loaded selects nothing. */
export function chooseDifferenceFocus(
  { row, snapshot }: DatacenterUrl,
  pages: readonly TimelinePage[],
  isOffered: boolean,
): DifferenceFocus {
  if (row === null) return pages[0]?.key?.focus ?? (isOffered ? { view: "lost" } : {});
  return (
    pages.flatMap(({ rows }) => rows).find(({ id, snapshotId }) => id === row && snapshotId === snapshot)
      ?.focus ?? {}
  );
}
