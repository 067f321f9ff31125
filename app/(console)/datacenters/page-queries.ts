import "server-only";
import { datacenterPageQuery } from "#app/_client/shared-data/status-queries.ts";
import type { DatacenterUrl } from "#app/_client/url/datacenter-url.ts";
import { prefetchFirstPage, prefetchResult } from "#app/_server/prefetch.tsx";
import { readRequestTimeZone } from "#app/_server/request.ts";
import { silencesQuery } from "#app/(console)/alerts/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { chooseShownSnapshotId } from "./_lib/shown-snapshot.ts";
import { liveKeyComparisonQuery, pickedSnapshotQuery, timelineQuery } from "./queries.ts";

/** Everything that the page of a datacenter shows. */
export async function loadDatacenterQueries(dc: Datacenter, url: DatacenterUrl) {
  const page = datacenterPageQuery(dc);
  const timeline = timelineQuery(dc, url, await readRequestTimeZone());
  const id = chooseShownSnapshotId(
    url,
    ...(await Promise.all([prefetchResult(page), prefetchFirstPage(timeline)])),
  );
  return [page, timeline, silencesQuery, ...(id === null ? [] : [pickedSnapshotQuery(dc, id, url)])];
}

/** The first row of a key's history. The other queries don't wait for it, because Consul can be slow. */
export async function listLiveKeyQueries(dc: Datacenter, url: DatacenterUrl) {
  if (url.key === "") return [];
  const timeline = await prefetchFirstPage(timelineQuery(dc, url, await readRequestTimeZone()));
  return timeline?.key?.versions === undefined ? [] : [liveKeyComparisonQuery(dc, url.key)];
}
