import type { TimetableQueryInput } from "#app/_client/shared-data/timetable-query.ts";
import { usualRules } from "#core/backup/retention/names.ts";

/** Any minute except the full hour, when many other jobs start. */
const minute = 1 + Math.floor(Math.random() * 58);

export const hourlySnapshots: TimetableQueryInput = { cron: `${minute} * * * *`, timeZone: "UTC" };
export const weeklyDrills: TimetableQueryInput = { cron: "0 4 * * 1", timeZone: "UTC" };

/** What the setup suggests for a new cluster. */
export const defaultBackupPlan = {
  schedule: { ...hourlySnapshots, enabled: true },
  retention: { ...usualRules, timeZone: "UTC", enabled: true },
  drill: { ...weeklyDrills, enabled: true },
};
