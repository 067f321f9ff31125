import { apiListQuery, apiQuery } from "#app/_client/requests/api-query.ts";
import type {
  KeepRules,
  KeptList,
  RetentionList,
  RetentionOutlookView,
  RetentionPreview,
  RetentionPreviewInput,
} from "#core/backup/retention/contract.ts";
import type {
  RecentRuns,
  RunListInput,
  ScheduleList,
  ScheduleRunPage,
} from "#core/backup/schedules/contract.ts";

import type { ApprovalList } from "#core/platform/approvals/contract.ts";
import type { ScheduleSettingsTarget } from "./_lib/settings-draft.ts";

/** All scheduled runs, newest first. */
export const scheduleRunsQuery = (input: RunListInput) =>
  apiListQuery<ScheduleRunPage>("schedules", "/schedules/runs", { input });

/** The latest runs of each datacenter, and those that left no good snapshot. */
export const recentRunsQuery = apiQuery<RecentRuns>("schedules", "/schedules/recent");

/** The snapshots that retention keeps and deletes next. Every new snapshot can change it. */
export const retentionOutlookQuery = (isAll: boolean) =>
  apiListQuery<RetentionOutlookView>("snapshots", "/retention/outlook", {
    input: { limit: isAll ? 200 : 4 },
    every: 15_000,
  });

/** The forecast reads every snapshot. Below a longer table it is out of view, so it waits until the user scrolls there. */
export const hasFewDatacenters = (list: ScheduleList | undefined): boolean =>
  list !== undefined && list.places.length <= 10;

export const storedSnapshotsQuery = apiQuery<{ datacenters: RetentionOutlookView["places"] }>(
  "snapshots",
  "/retention/stored",
  {
    every: 15_000,
  },
);

export const keptSnapshotsQuery = apiQuery<KeptList>("snapshots", "/retention/kept", { every: 15_000 });

export const retentionsQuery = apiQuery<RetentionList>("retention", "/retention");

/** Previews unsaved rules. Without a valid cron expression, it covers only the existing snapshots. */
export function retentionPreviewQuery(
  { clusterId, datacenter }: ScheduleSettingsTarget,
  rules: KeepRules,
  cron = "none",
) {
  const input: RetentionPreviewInput = {
    clusterId,
    ...(datacenter !== null && { datacenter }),
    ...rules,
    cron,
  };
  return apiListQuery<RetentionPreview>("retention", "/retention/preview", { input, every: false });
}

export const approvalsQuery = apiQuery<ApprovalList>("approvals", "/approvals");
