import { noRules } from "#core/backup/retention/names.ts";
import type {
  ChannelSettings,
  ClusterSettings,
  DestinationSettings,
  ProtectionSettings,
  RetentionSettings,
  ScheduleSettings,
} from "#core/monitoring/protection/protection.ts";

const stored = { updatedAt: "2027-01-01T00:00:00.000Z", clusterId: "c", datacenter: null, enabled: true };

/** Makes a row with some values changed. */
const rowOf =
  <Row>(usual: Row) =>
  (change: Partial<Row> = {}): Row => ({ ...usual, ...change });

export const cluster = rowOf<ClusterSettings>({
  id: "c",
  updatedAt: stored.updatedAt,
  name: "prod",
  requiresApproval: true,
  addresses: ["a:8500", "b:8500"],
  tlsServerName: "",
  tlsVerify: true,
  objectiveMinutes: 60,
  removalPercent: 50,
  watchedFolders: ["vault/"],
  objectiveFollows: false,
  liveCheck: true,
});
export const schedule = rowOf<ScheduleSettings>({
  ...stored,
  id: "s",
  cron: "*/30 * * * *",
  timeZone: "UTC",
});
export const retention = rowOf<RetentionSettings>({ ...stored, id: "g", ...noRules, last: 5 });
export const destination = rowOf<DestinationSettings>({
  ...stored,
  id: "e",
  name: "far",
  clusterId: null,
  location: "s3://far",
  getsDatabase: true,
  lock: null,
  rules: null,
  outliveDays: 30,
  giveUpDays: null,
  checkDays: 30,
  recoveryKit: null,
});
export const critical = ["no-snapshot", "overdue", "no-leader", "unreachable", "removal"].map(
  (condition) => `${condition} critical`,
);
export const channel = rowOf<ChannelSettings>({
  ...stored,
  id: "n",
  name: "ops",
  kind: "slack",
  clusterId: null,
  recipient: "slack one",
  host: "chat",
  alerts: new Set(critical),
});

/** The cluster `c` with these settings. */
export const settingsWith = rowOf<ProtectionSettings>({
  clusters: [cluster()],
  schedules: [],
  drillSchedules: [],
  retentions: [],
  destinations: [],
  channels: [],
});
