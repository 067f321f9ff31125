import { apiListQuery, apiPath, apiQuery } from "#app/_client/requests/api-query.ts";
import { copiesQuery } from "#app/_client/shared-data/copy-queries.ts";
import type { WhyKept } from "#core/backup/retention/contract.ts";
import type { ChartsInput, Measure, SnapshotTrends } from "#core/backup/snapshots/contract.ts";
import type { Origin } from "#core/inspect/origin/contract.ts";
import type { NeededSnapshots } from "#core/monitoring/datacenters/contract.ts";
import type { Activity } from "#core/platform/audit/contract.ts";

/** Events of a snapshot from the audit log. */
export const activityQuery = (id: string) =>
  apiQuery<Activity>("audit", apiPath`/snapshots/${id}/custody`, { every: 10_000 });

/** The reason why a snapshot is kept, and until when. */
export const whyKeptQuery = (id: string) =>
  apiQuery<WhyKept>("retention", apiPath`/snapshots/${id}/retention`, { every: false });

/** Which of these snapshots an open loss or an offer needs. */
export const neededSnapshotsQuery = (snapshotId: string) =>
  apiQuery<NeededSnapshots>("verdicts", "/needed-snapshots", { input: { snapshotId }, every: false });

/** Whether a file is from the datacenter of its label. */
export const originQuery = (id: string) =>
  apiQuery<Origin>("snapshots", apiPath`/snapshots/${id}/origin`, { every: false });

/** Of a list's filters, only cluster, datacenter and time apply to its chart. The compact chart shows the size. */
export const trendsQuery = ({ clusterId, datacenter, from, to }: ChartsInput, measure: Measure | null) =>
  apiListQuery<SnapshotTrends>("snapshots", "/snapshots/trends", {
    input: { clusterId, datacenter, from, to, measure: measure ?? "size" },
  });

export const snapshotCopiesQuery = (snapshotId: string) => copiesQuery({ snapshotId, limit: 200 });
