import { usualRules } from "#core/backup/retention/names.ts";

/** Any minute except the full hour, when many other jobs start. */
const minute = 1 + Math.floor(Math.random() * 58);

export const hourlySnapshotsCron = `${minute} * * * *`;
export const weeklyDrillsCron = "0 4 * * 1";

/** What the setup suggests for a new cluster. */
export const buildDefaultBackupPlan = (timeZone: string) => ({
  schedule: { cron: hourlySnapshotsCron, timeZone, enabled: true },
  retention: { ...usualRules, timeZone, enabled: true },
  drill: { cron: weeklyDrillsCron, timeZone, enabled: true },
});
