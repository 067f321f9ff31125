import type { RetentionRules } from "#core/backup/retention/index.ts";
import { ruleNames } from "#core/backup/retention/names.ts";
import { computeRpoMinutes } from "#core/backup/schedules/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { describeCron, measureYearlyRuns } from "#core/kernel/time/cron.ts";
import {
  type ChannelSettings,
  type ClusterSettings,
  type DestinationSettings,
  type ObjectLockSetting,
  type Protection,
  type ProtectionSettings,
  type RetentionSettings,
  resolveProtection,
  type ScheduleSettings,
} from "./protection.ts";

/** `text`: a part of a sentence, "disable the schedule". The datacenter "" stands for all without their own settings. */
export type Weakening = Datacenter & { topic: keyof Protection } & Wording;
/** `basis`: the words by which a waiting request recognizes the weakening. They can't change without a migration. */
type Wording = { text: string; basis: string };
/** false: it isn't weaker in this way. A string is both the text and the basis. */
type Texts = (string | Wording | false)[];

/**
 * Every way in which a change weakens the protection of a datacenter. It compares the settings that apply, whichever
 * row they come from. Nothing makes up for a weakening: otherwise one user could add a channel or a destination of
 * their own, and then remove the real one.
 */
export function findWeakenings(
  before: ProtectionSettings,
  after: ProtectionSettings,
  now: Date,
): Weakening[] {
  const rows = [before, after].flatMap((settings) => [
    ...settings.schedules,
    ...settings.drillSchedules,
    ...settings.retentions,
    ...settings.destinations,
    ...settings.channels,
  ]);
  const remaining = new Set([...after.destinations, ...after.channels].map(({ id }) => id));
  return before.clusters.flatMap(({ id: clusterId }) => {
    const clusterRows = rows.filter((row) => (row.clusterId ?? clusterId) === clusterId);
    return [
      ...new Set(["", ...clusterRows.map((row) => row.datacenter).filter((name) => name !== null)]),
    ].flatMap((datacenter) => {
      const dc = { clusterId, datacenter };
      const textsByTopic = compareProtection(
        resolveProtection(before, dc),
        resolveProtection(after, dc),
        remaining,
        now,
      );
      return (Object.keys(textsByTopic) as (keyof Protection)[]).flatMap((topic) =>
        (textsByTopic[topic] ?? [])
          .filter((text) => text !== false)
          .map((text) => ({ ...dc, topic, ...(typeof text === "string" ? { text, basis: text } : text) })),
      );
    });
  });
}

/** @param remaining the destinations and channels that still exist, for any datacenter. */
function compareProtection(
  before: Protection | null,
  after: Protection | null,
  remaining: ReadonlySet<string>,
  now: Date,
): Partial<Record<keyof Protection, Texts>> {
  if (before === null || after === null) return { cluster: ["remove the cluster"] };
  return {
    cluster: [
      ...findClusterWeakenings(before.cluster, after.cluster),
      ...findRpoWeakenings(before, after, now),
    ],
    schedule: findScheduleWeakenings(snapshotScheduleTexts, before.schedule, after.schedule, now),
    drillSchedule: findScheduleWeakenings(drillScheduleTexts, before.drillSchedule, after.drillSchedule, now),
    retention: findRetentionWeakenings(before.retention, after.retention),
    destinations: [
      ...before.destinations.flatMap((old) => {
        const next = after.destinations.find(({ id }) => id === old.id);
        if (next !== undefined)
          return [...findDestinationWeakenings(old, next), findRuleLockWeakening(next, before, after)];
        return [
          remaining.has(old.id)
            ? `copy fewer snapshots to ${old.name}`
            : `remove the destination ${old.name}`,
        ];
      }),
      ...after.destinations.map((next) => findLocalArchiveWeakening(before.destinations, next)),
    ],
    channels: before.channels.flatMap((old) => {
      if (!old.enabled) return [];
      const next = after.channels.find(({ id }) => id === old.id);
      if (next !== undefined) return findChannelWeakenings(old, next);
      return [remaining.has(old.id) ? describeFewerAlerts(old) : `remove the channel ${old.name}`];
    }),
  };
}

function findClusterWeakenings(before: ClusterSettings, after: ClusterSettings): Texts {
  const added = after.addresses.filter((address) => !before.addresses.includes(address));
  const { removalPercent, tlsServerName } = after;
  return [
    before.requiresApproval && !after.requiresApproval && "turn off approvals for restores",
    // Snapkeep can't tell another server from another Consul, least of all while the old ones are gone.
    added.length > 0 && `connect to Consul at ${added.join(", ")}`,
    tlsServerName !== before.tlsServerName &&
      `expect the TLS server name ${tlsServerName || "of the address"}`,
    before.tlsVerify && !after.tlsVerify && "stop verifying Consul's certificate",
    removalPercent < before.removalPercent &&
      (removalPercent === 0
        ? "turn off the alert for removed records"
        : `alert only when less than ${removalPercent}% of the records are left, instead of ${before.removalPercent}%`),
    before.liveCheck && !after.liveCheck && "stop checking for deletions between snapshots",
    // Without its name, because the text is sent to notification channels.
    before.watchedFolders.some((folder) => !after.watchedFolders.includes(folder)) &&
      "stop watching a folder",
  ];
}

function findRpoWeakenings(before: Protection, after: Protection, now: Date): Texts {
  const old = computeRpoMinutes(before.cluster, before.schedule, now);
  const next = computeRpoMinutes(after.cluster, after.schedule, now);
  return [next > old && `raise the RPO from ${formatMinutes(old)} to ${formatMinutes(next)}`];
}

function formatMinutes(minutes: number): string {
  if (minutes % 1_440 === 0) return formatCountWithNoun(minutes / 1_440, "day");
  return minutes % 60 === 0
    ? formatCountWithNoun(minutes / 60, "hour")
    : formatCountWithNoun(minutes, "minute");
}

const snapshotScheduleTexts = { name: "the schedule", work: "take snapshots" };
const drillScheduleTexts = { name: "the drill schedule", work: "run drills" };

function findScheduleWeakenings(
  { name, work }: typeof snapshotScheduleTexts,
  before: ScheduleSettings | null,
  after: ScheduleSettings | null,
  now: Date,
): Texts {
  if (!before?.enabled) return [];
  if (after === null) return [`remove ${name}`];
  if (!after.enabled) return [`disable ${name}`];
  if (after.cron === before.cron && after.timeZone === before.timeZone) return [];
  const old = measureYearlyRuns(before, now);
  const next = measureYearlyRuns(after, now);
  const isRarer = next.longestGapMs > old.longestGapMs || next.runs < old.runs;
  return [
    isRarer && {
      text: `${work} less often: “${describeCron(after.cron)}” instead of “${describeCron(before.cron)}”`,
      basis: `${work} less often: ${after.cron} instead of ${before.cron}`,
    },
  ];
}

function findRetentionWeakenings(before: RetentionSettings | null, after: RetentionSettings | null): Texts {
  if (!after?.enabled) return [];
  return [
    before?.enabled
      ? describeFewerKept("keep fewer snapshots", before, after)
      : "delete old snapshots automatically",
  ];
}

function describeFewerKept(start: string, before: RetentionRules, after: RetentionRules): string | false {
  const fewer = [...ruleNames, "leastDays" as const].filter((name) => after[name] < before[name]);
  const words = fewer.map(
    (name) =>
      `${name === "leastDays" ? "minimum age in days" : name} ${after[name]} instead of ${before[name]}`,
  );
  return fewer.length > 0 && `${start}: ${words.join(", ")}`;
}

/** A disabled destination counts, too: it still has copies. */
function findDestinationWeakenings(before: DestinationSettings, after: DestinationSettings): Texts {
  const { name, location } = before;
  return [
    before.enabled && !after.enabled && `disable the destination ${name}`,
    // Settings that were lost with their key protect nothing, so they can be entered again at once.
    location !== null && after.location !== location && `move the destination ${name} to ${after.location}`,
    ...findLockWeakenings(name, before.lock, after.lock),
    findCopyRetentionWeakening(before, after),
    after.checkDays > before.checkDays &&
      `check copies in ${name} every ${after.checkDays} days instead of every ${formatCountWithNoun(before.checkDays, "day")}`,
    // The text names the kit, so that an approval applies to no other one.
    before.recoveryKit !== null &&
      after.recoveryKit !== before.recoveryKit &&
      `replace the recovery key of ${name} with that of kit ${after.recoveryKit}`,
    before.getsDatabase && !after.getsDatabase && `stop backing up Snapkeep's database to ${name}`,
  ];
}

function findCopyRetentionWeakening(
  { name, ...before }: DestinationSettings,
  after: DestinationSettings,
): string | false {
  if (before.rules !== null && after.rules !== null)
    return describeFewerKept(`keep fewer copies in ${name}`, before.rules, after.rules);
  if (after.rules !== null) return `use separate retention rules for copies in ${name}`;
  if (before.rules !== null) return `delete copies in ${name} together with their snapshots`;
  return (
    after.outliveDays < before.outliveDays &&
    `keep copies in ${name} for ${after.outliveDays} instead of ${before.outliveDays} days after their snapshots are deleted`
  );
}

/** A lock by the rules is longer for some copies and shorter for others, so neither kind replaces the other. */
function findLockWeakenings(
  name: string,
  before: ObjectLockSetting | null,
  after: ObjectLockSetting | null,
): Texts {
  if (before === null) return [];
  if (after === null) return [`turn off Object Lock in ${name}`];
  const describeLockDuration = ({ days }: ObjectLockSetting) =>
    days === "rules" ? "by the retention rules" : `for ${formatCountWithNoun(days, "day")}`;
  const isShorter =
    before.days === "rules" || after.days === "rules" ? before.days !== after.days : after.days < before.days;
  return [
    isShorter &&
      `lock copies in ${name} ${describeLockDuration(after)} instead of ${describeLockDuration(before)}`,
    before.isFinal && !after.isFinal && `lock copies in ${name} in governance instead of compliance mode`,
  ];
}

/** Without retention, there is no date to lock copies until. */
const findRuleLockWeakening = (
  { name, lock, rules }: DestinationSettings,
  before: Protection,
  after: Protection,
) =>
  lock?.days === "rules" &&
  rules === null &&
  before.retention?.enabled === true &&
  !after.retention?.enabled &&
  `turn off the retention rules by which copies in ${name} are locked`;

/** Also for a destination that is new, enabled again, or now includes the datacenter. */
function findLocalArchiveWeakening(
  before: readonly DestinationSettings[],
  after: DestinationSettings,
): string | false {
  const old = before.find(({ id, enabled }) => id === after.id && enabled);
  const { enabled, giveUpDays, name, location } = after;
  const where = before.some(({ id }) => id === after.id) ? name : `${name} at ${location}`;
  return (
    enabled &&
    giveUpDays !== null &&
    giveUpDays < (old?.giveUpDays ?? Number.POSITIVE_INFINITY) &&
    `remove local archives older than ${formatCountWithNoun(giveUpDays, "day")} that have a copy in ${where}`
  );
}

const describeFewerAlerts = ({ name }: ChannelSettings): string => `send fewer alerts to the channel ${name}`;

/** Alerts about Snapkeep itself need a channel for all clusters, and those about a token one for its whole cluster. */
const rankScopeBreadth = ({ clusterId, datacenter }: ChannelSettings): number =>
  Number(clusterId === null) + Number(datacenter === null);

function findChannelWeakenings(before: ChannelSettings, after: ChannelSettings): Texts {
  const { name, recipient, alerts } = before;
  if (!after.enabled) return [`disable the channel ${name}`];
  const isNarrower = alerts.size > 0 && rankScopeBreadth(after) < rankScopeBreadth(before);
  return [
    recipient !== null &&
      after.recipient !== recipient &&
      `give the channel ${name} another recipient (${after.kind}, ${after.host})`,
    (isNarrower || [...alerts].some((alert) => !after.alerts.has(alert))) && describeFewerAlerts(before),
  ];
}
