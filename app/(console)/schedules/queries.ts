import { apiListQuery, apiQuery } from "#app/_client/api-query.ts";
import { schedulesQuery } from "#app/_client/schedule-queries.ts";
import { type Timetable, timetableQuery } from "#app/_client/timetable-query.ts";
import type {
  KeptList,
  Outlook,
  PreviewInput,
  RetentionList,
  RetentionPreview,
} from "#core/backup/retention/contract.ts";
import type { RecentRuns, RunListInput, ScheduleRunPage } from "#core/backup/schedules/contract.ts";
import type { SchedulesAnswer } from "#core/monitoring/datacenters/contract.ts";
import type { ApprovalList } from "#core/platform/approvals/contract.ts";
import { type RetentionDraft, rulesAt, type Target, toDraft } from "./_lib/retention-draft.ts";

/** All scheduled runs, newest first. */
export const runsQuery = (input: RunListInput) =>
  apiListQuery<ScheduleRunPage>("schedules", "/schedules/runs", { input });

/** The latest runs of each datacenter, and those that left no good snapshot. */
export const recentQuery = apiQuery<RecentRuns>("schedules", "/schedules/recent");

/** The snapshots that retention keeps and deletes next. Every new snapshot can change it. */
export const outlookQuery = (isAll: boolean) =>
  apiListQuery<Outlook>("snapshots", "/retention/outlook", {
    input: { limit: isAll ? 200 : 4 },
    every: 15_000,
  });

export const keptQuery = apiQuery<KeptList>("snapshots", "/retention/kept", { every: 15_000 });

export const retentionsQuery = apiQuery<RetentionList>("retention", "/retention");

type Form = { target: Target; draft: RetentionDraft; table: Timetable };

/** Previews unsaved rules. */
export function keepsQuery({ target: { clusterId, datacenter }, draft, table: { cron, timeZone } }: Form) {
  const { enabled: _, ...rules } = draft;
  const input: PreviewInput = {
    clusterId,
    ...(datacenter == null ? {} : { datacenter }),
    ...rules,
    cron,
    timeZone,
  };
  return apiListQuery<RetentionPreview>("retention", "/retention/preview", { input, every: false });
}

/** Queries for the initial state of the schedule form. */
export function formQueries(target: Target | null, table: Timetable, retentions: RetentionList | undefined) {
  const draft = toDraft(rulesAt(retentions, target));
  const isKept = target !== null && draft.enabled;
  return [
    schedulesQuery,
    retentionsQuery,
    timetableQuery(table),
    ...(isKept ? [keepsQuery({ target, draft, table })] : []),
  ];
}

export const approvalsQuery = apiQuery<ApprovalList>("approvals", "/approvals");

export const answerQuery = apiQuery<SchedulesAnswer>("verdicts", "/schedules/verdict", { every: 15_000 });
