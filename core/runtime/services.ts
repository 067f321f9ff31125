import type { ConcurrencyLimiter } from "#core/kernel/operations/limits.ts";
import type { ApprovalService } from "#core/platform/approvals/index.ts";
import { createDifferenceService } from "#core/restore/differences/index.ts";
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

/** Creates the services of all features, lower layers first. This starts no background work. */
export function createServices(
  base: Base & { approvals: ApprovalService },
  limits: ConcurrencyLimiter,
  options: TestIntervals,
) {
  const withBackup = { ...base, ...createBackupServices(base, options) };
  const databaseBackups = wireDatabaseBackups(withBackup, options);
  const notifications = wireNotifications(withBackup);
  const inspection = wireInspection({ ...withBackup, ...notifications }, options);
  const lowerLayers = { ...withBackup, ...databaseBackups, ...notifications, ...inspection };
  const withRestores = { ...lowerLayers, ...wireRestores(lowerLayers) };
  const monitoring = wireMonitoring(withRestores);
  const { clock, comparisons, contents, outages, ownWrites, snapshots } = withRestores;
  const { findSummarizedChange } = monitoring.datacenters;
  return {
    ...withRestores,
    ...monitoring,
    // It comes last, because an undo shows its change as the timeline does.
    differences: createDifferenceService({
      comparisons,
      contents,
      snapshots,
      outages,
      findSummarizedChange,
      limits,
      listOwnWrites: (dc, since) => ownWrites.listWrites(dc, since, new Date(clock.nowMs())),
    }),
    tickets: base.access.tickets,
  };
}

export type BackupServices = ReturnType<typeof createBackupServices>;

/** Snapshots, schedules, retention and destinations. The command line uses these, too. */
export function createBackupServices(base: CommonBase, options: TestIntervals = {}) {
  const snapshots = wireSnapshots(base, options);
  const retention = wireRetention(snapshots);
  return { ...snapshots, ...retention, ...wireDestinations({ ...snapshots, ...retention }) };
}
