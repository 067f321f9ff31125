import type { RetentionRules } from "#core/backup/retention/index.ts";
import { coversDatacenter, type Datacenter, type Scope } from "#core/kernel/operations/scope.ts";
import type { CronSchedule } from "#core/kernel/time/cron.ts";
import type { ChannelKind } from "#core/monitoring/channels/names.ts";
import { findApplicableSetting, type MonitoringSettings } from "#core/platform/clusters/names.ts";

/** `updatedAt`: an ISO time. */
export type SettingRowVersion = { id: string; updatedAt: string };
type InCluster = SettingRowVersion & { clusterId: string; datacenter: string | null };

export type ClusterSettings = SettingRowVersion &
  MonitoringSettings & {
    name: string;
    /** The Consul that snapshots come from, and that restores go to. */
    addresses: readonly string[];
    tlsServerName: string;
    tlsVerify: boolean;
    requiresApproval: boolean;
    watchedFolders: readonly string[];
  };
export type ScheduleSettings = InCluster & CronSchedule & { enabled: boolean };
export type RetentionSettings = InCluster & RetentionRules & { enabled: boolean };

/** `days`: a number of days, or as long as the retention rules keep a copy. `isFinal`: no permission removes it. */
export type ObjectLockSetting = { days: number | "rules"; isFinal: boolean };
export type DestinationSettings = SettingRowVersion &
  Scope & {
    name: string;
    enabled: boolean;
    /** Without secrets. null: its settings were encrypted with a lost key. */
    location: string | null;
    lock: ObjectLockSetting | null;
    /** Whether it gets backups of Snapkeep's database. */
    getsDatabase: boolean;
    /** null: copies stay as long as their snapshots, plus `outliveDays`. */
    rules: RetentionRules | null;
    outliveDays: number;
    /** After how many days a local archive with a copy there is removed. null: never. */
    giveUpDays: number | null;
    /** The days between two checks of a copy. */
    checkDays: number;
    /** Identifies its recovery kit. null: copies aren't encrypted, or the keys are lost. */
    recoveryKit: string | null;
  };

export type ChannelSettings = SettingRowVersion &
  Scope & {
    name: string;
    kind: ChannelKind;
    enabled: boolean;
    /** Identifies who gets its messages. It can be a secret. null: its settings were encrypted with a lost key. */
    recipient: string | null;
    /** The part of the recipient that is no secret. */
    host: string;
    /** What it gets: `overdue critical`. Empty for a heartbeat. */
    alerts: ReadonlySet<string>;
  };

/** All settings that protect datacenters. */
export type ProtectionSettings = {
  clusters: readonly ClusterSettings[];
  schedules: readonly ScheduleSettings[];
  drillSchedules: readonly ScheduleSettings[];
  retentions: readonly RetentionSettings[];
  destinations: readonly DestinationSettings[];
  channels: readonly ChannelSettings[];
};

/** How a datacenter is protected: how often, how long, where, how locked, and who is notified. Entries can be disabled. */
export type Protection = {
  cluster: ClusterSettings;
  schedule: ScheduleSettings | null;
  drillSchedule: ScheduleSettings | null;
  retention: RetentionSettings | null;
  destinations: readonly DestinationSettings[];
  channels: readonly ChannelSettings[];
};

/** The settings that apply to a datacenter, whichever row they come from. null: its cluster doesn't exist. */
export function resolveProtection(settings: ProtectionSettings, dc: Datacenter): Protection | null {
  const cluster = settings.clusters.find(({ id }) => id === dc.clusterId);
  if (cluster === undefined) return null;
  const covers = (scope: Scope): boolean => coversDatacenter(scope, dc);
  return {
    cluster,
    schedule: findApplicableSetting(settings.schedules, dc),
    drillSchedule: findApplicableSetting(settings.drillSchedules, dc),
    retention: findApplicableSetting(settings.retentions, dc),
    destinations: settings.destinations.filter(covers),
    channels: settings.channels.filter(covers),
  };
}
