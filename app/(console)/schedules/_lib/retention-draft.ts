import type { RetentionList } from "#core/backup/retention/contract.ts";
import { usualRules } from "#core/backup/retention/names.ts";
import type { SaveScheduleWithRulesInput, ScheduleList } from "#core/backup/schedules/contract.ts";
import { holdsFor } from "#core/platform/clusters/names.ts";

export type Target = { clusterId: string; datacenter?: string | null | undefined };
export type RetentionDraft = Required<Omit<NonNullable<SaveScheduleWithRulesInput["retention"]>, "timeZone">>;
type Rules = RetentionList["retentions"][number];

/** The rules of a datacenter, or else those of its cluster. */
export function rulesAt(list: RetentionList | undefined, target: Target | null): Rules | null {
  if (list === undefined || target === null) return null;
  const { clusterId, datacenter } = target;
  return holdsFor(list.retentions, { clusterId, datacenter: datacenter ?? "" });
}

/** The schedule for a preview of rules. Without a valid cron expression, it covers only the existing snapshots. */
export function timetableAt(
  list: ScheduleList | undefined,
  { clusterId, datacenter }: Target,
  timeZone: string,
) {
  const schedule = holdsFor(list?.schedules ?? [], { clusterId, datacenter: datacenter ?? "" });
  return { cron: schedule?.enabled ? schedule.cron : "none", timeZone };
}

/** The initial values of the form. */
export function toDraft(saved: Rules | null): RetentionDraft {
  const { last, hourly, daily, weekly, monthly, yearly, leastDays } = saved ?? usualRules;
  return { last, hourly, daily, weekly, monthly, yearly, leastDays, enabled: saved?.enabled ?? false };
}
