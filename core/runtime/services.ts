import type { Base, CommonBase, TestIntervals } from "./base.ts";
import { wireDatabaseBackups } from "./services/database-backups.ts";
import { wireDestinations } from "./services/destinations.ts";
import { wireInspection } from "./services/inspection.ts";
import { wireMonitoring } from "./services/monitoring.ts";
import { wireNotifications } from "./services/notifications.ts";
import { wireRestores } from "./services/restores.ts";
import { wireRetention } from "./services/retention.ts";
import { wireSnapshots } from "./services/snapshots.ts";

export type Services = ReturnType<typeof createServices>;

/** Creates the services of all features, lower layers first. None of them works until it is called or started. */
export function createServices(base: Base, options: TestIntervals) {
  const backup = { ...base, ...createBackupServices(base, options) };
  const databaseBackups = wireDatabaseBackups(backup, options);
  const notifications = wireNotifications(backup);
  const inspection = wireInspection({ ...backup, ...notifications }, options);
  const lower = { ...backup, ...databaseBackups, ...notifications, ...inspection };
  return { ...lower, ...wireRestores(lower), ...wireMonitoring(lower), tickets: base.access.tickets };
}

export type BackupServices = ReturnType<typeof createBackupServices>;

/** Snapshots, schedules, retention and destinations. The command line uses these, too. */
export function createBackupServices(base: CommonBase, options: TestIntervals = {}) {
  const snapshots = wireSnapshots(base, options);
  const retention = wireRetention(snapshots);
  return { ...snapshots, ...retention, ...wireDestinations({ ...snapshots, ...retention }) };
}
