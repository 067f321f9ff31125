import type { z } from "zod";
import { isRoleValidInScope } from "#core/kernel/operations/permission.ts";
import { compareDatacenters } from "#core/kernel/text/compare-names.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import { chartedDatacentersMax, type SnapshotTrends, type trendsInput } from "../contract.ts";
import type { HistorySpan } from "../queries/summary-sql.ts";
import type { SnapshotStore } from "../store.ts";
import { addClockSlack } from "./summary.ts";

/** The history of the first few datacenters that match the list's filter. Unlike summaries, it includes files. */
export async function loadSnapshotTrends(
  store: SnapshotStore,
  nowMs: number,
  reach: Reach,
  filter: z.output<typeof trendsInput>,
): Promise<SnapshotTrends> {
  // A snapshot that a wrong clock has dated years ahead would squeeze all others into one pixel.
  const span: HistorySpan = [new Date(filter.from ?? 0), new Date(filter.to ?? addClockSlack(nowMs))];
  const scopes = (await store.listTrendScopes(span))
    .filter((scope) => reach === null || reach.some((grant) => isRoleValidInScope(grant, scope)))
    .sort((a, b) => Number(a.clusterId === null) - Number(b.clusterId === null) || compareDatacenters(a, b));
  const matching = scopes.filter(
    ({ drawnId, clusterId, datacenter }) =>
      drawnId !== null &&
      clusterId === (filter.clusterId ?? clusterId) &&
      datacenter === (filter.datacenter ?? datacenter),
  );
  const trends = matching.slice(0, chartedDatacentersMax).map(async (scope) => ({
    ...scope,
    ...(await store.readTrendPoints(scope, span, filter.measure)),
    restores: await store.listRestoresInto(scope, span),
  }));
  return {
    datacenters: scopes
      .map(({ clusterId, clusterName, datacenter }) =>
        clusterId === null || datacenter === null ? null : { clusterId, clusterName, datacenter },
      )
      .filter((dc) => dc !== null),
    matching: matching.length,
    trends: await Promise.all(trends),
  };
}
