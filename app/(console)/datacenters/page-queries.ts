import "server-only";
import { datacenterPageQuery } from "#app/_client/shared-data/status-queries.ts";
import type { DatacenterUrl } from "#app/_client/url/datacenter-url.ts";
import { prefetchFirstPage, prefetchResult } from "#app/_server/prefetch.tsx";
import { readRequestTimeZone } from "#app/_server/request.ts";
import { silencesQuery } from "#app/(console)/alerts/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { chooseTimelineSelection } from "./_lib/timeline-selection.ts";
import { changeDetailsQuery, liveKeyComparisonQuery, pickedSnapshotQuery, timelineQuery } from "./queries.ts";

/** Everything that the page of a datacenter shows. */
export async function loadDatacenterQueries(dc: Datacenter, url: DatacenterUrl) {
  const page = datacenterPageQuery(dc);
  const timeline = timelineQuery(dc, url, await readRequestTimeZone());
  const [pageData, firstPage] = await Promise.all([prefetchResult(page), prefetchFirstPage(timeline)]);
  const { snapshotId, missingFromId, changeId, rowId } = chooseTimelineSelection(
    url,
    pageData,
    firstPage === undefined ? [] : [firstPage],
  );
  const pickedIds = [...new Set([snapshotId, missingFromId])].filter((id) => id !== null);
  return [
    page,
    timeline,
    silencesQuery,
    ...pickedIds.map((id) => pickedSnapshotQuery(dc, id, url.key, rowId)),
    ...(changeId === null ? [] : [changeDetailsQuery(dc, changeId)]),
  ];
}

/** The first row of a key's history. The other queries don't wait for it, because Consul can be slow. */
export async function listLiveKeyQueries(dc: Datacenter, url: DatacenterUrl) {
  if (url.key === "") return [];
  const timeline = await prefetchFirstPage(timelineQuery(dc, url, await readRequestTimeZone()));
  return timeline?.key?.versions === undefined ? [] : [liveKeyComparisonQuery(dc, url.key)];
}
