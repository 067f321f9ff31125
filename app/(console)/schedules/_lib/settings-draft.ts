import type { TimetableQueryInput } from "#app/_client/shared-data/timetable-query.ts";
import type { SettingsPart } from "#app/_client/url/settings-url.ts";
import type { KeepRules, Retention } from "#core/backup/retention/contract.ts";
import { usualRules } from "#core/backup/retention/names.ts";
import type { SaveScheduleInput, Schedule } from "#core/backup/schedules/contract.ts";
import { findApplicableSetting } from "#core/platform/clusters/names.ts";
import type { DrillSchedule } from "#core/restore/drills/contract.ts";
import { hourlySnapshotsCron, weeklyDrillsCron } from "./default-schedules.ts";

/** A datacenter, or with null all datacenters of a cluster. */
export type ScheduleSettingsTarget = { clusterId: string; datacenter: string | null };

export type DrillDraft = TimetableQueryInput & { enabled: boolean };
export type ScheduleDraft = Omit<SaveScheduleInput, keyof ScheduleSettingsTarget> & DrillDraft;
export type RetentionDraft = KeepRules & { enabled: boolean };
export type SettingsDraft = { schedule: ScheduleDraft; retention: RetentionDraft; drill: DrillDraft };

type SavedSettings = { schedule: Schedule | null; retention: Retention | null; drill: DrillSchedule | null };

/** The entry of a datacenter, or else that of its cluster. */
export const findEffectiveSetting = <Entry extends ScheduleSettingsTarget>(
  entries: readonly Entry[],
  target: ScheduleSettingsTarget,
): Entry | null =>
  findApplicableSetting(entries, { clusterId: target.clusterId, datacenter: target.datacenter ?? "" });

/**
 * The values of the form. A part that was never saved has the usual values, and is off. Its time zone is that of a saved
 * part, or else the browser's.
 */
export function toSettingsDraft(
  { schedule, retention, drill }: SavedSettings,
  browserZone: string,
): SettingsDraft {
  const newZone = (schedule ?? retention ?? drill)?.timeZone ?? browserZone;
  const { last, hourly, daily, weekly, monthly, yearly, leastDays } = retention ?? usualRules;
  const rules = { last, hourly, daily, weekly, monthly, yearly, leastDays };
  const { cron, timeZone } = drill ?? { cron: weeklyDrillsCron, timeZone: newZone };
  return {
    schedule:
      schedule === null
        ? { cron: hourlySnapshotsCron, timeZone: newZone, enabled: false }
        : toScheduleDraft(schedule),
    retention: {
      ...rules,
      timeZone: retention?.timeZone ?? newZone,
      enabled: retention?.enabled ?? false,
    },
    drill: { cron, timeZone, enabled: drill?.enabled ?? false },
  };
}

function toScheduleDraft(saved: Schedule): ScheduleDraft {
  const { cron, timeZone, spreadSeconds, mode, maxStaleMs, staleWithoutLeader, enabled } = saved;
  return { cron, timeZone, spreadSeconds, mode, maxStaleMs, staleWithoutLeader, enabled };
}

/**
 * The parts to save. An entry of a datacenter overrides that of its cluster, even a disabled one, so a part that
 * the user didn't change, or that stays off, must not get one.
 * @param added the part that the user came to add. It is saved even with the values of the cluster.
 */
export function pickChangedParts(
  before: SettingsDraft,
  after: SettingsDraft,
  added: SettingsPart | null,
): Partial<SettingsDraft> {
  const isChanged = (part: SettingsPart) =>
    (before[part].enabled || after[part].enabled) &&
    (part === added || JSON.stringify(before[part]) !== JSON.stringify(after[part]));
  return {
    ...(isChanged("schedule") && { schedule: after.schedule }),
    ...(isChanged("retention") && { retention: after.retention }),
    ...(isChanged("drill") && { drill: after.drill }),
  };
}

/** The time zone of these saved parts. Those that are off follow the others. null: they differ, or there is no part. */
export function findSharedTimeZone(saved: SettingsDraft, parts: readonly SettingsPart[]): string | null {
  const enabledParts = parts.filter((part) => saved[part].enabled);
  const [first] = [...enabledParts, ...parts];
  if (first === undefined) return null;
  const { timeZone } = saved[first];
  return enabledParts.every((part) => saved[part].timeZone === timeZone) ? timeZone : null;
}

export function withSharedTimeZone(
  draft: SettingsDraft,
  parts: readonly SettingsPart[],
  timeZone: string,
): SettingsDraft {
  return { ...draft, ...Object.fromEntries(parts.map((part) => [part, { ...draft[part], timeZone }])) };
}
