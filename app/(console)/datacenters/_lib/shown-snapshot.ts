import type { DatacenterUrl } from "#app/_client/url/datacenter-url.ts";
import type { DatacenterPage, TimelinePage } from "#core/monitoring/datacenters/contract.ts";

/**
 * The snapshot beside the timeline: the user's choice, the last one with the searched key, or the server's choice. null
 * while the steps for a lost leader or the versions of a key take its place, or if the user has to choose.
 */
export function chooseShownSnapshotId(
  url: DatacenterUrl,
  page: DatacenterPage | undefined,
  timeline: TimelinePage | undefined,
): string | null {
  if (timeline?.key?.versions !== undefined) return null;
  if (url.snapshot !== null) return url.snapshot;
  if (url.key !== "") return timeline?.key?.snapshotId ?? null;
  return page === undefined || page.steps.length > 0 || page.toRestore?.pick === "none"
    ? null
    : page.pickedId;
}
