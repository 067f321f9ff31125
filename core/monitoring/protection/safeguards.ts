import { describeKeepRules } from "#core/backup/retention/names.ts";
import type { Permission } from "#core/kernel/operations/permission.ts";
import { formatShortList } from "#core/kernel/text/format-text.ts";
import { describeCron } from "#core/kernel/time/cron.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { channelKindLabels } from "#core/monitoring/channels/names.ts";
import { computeOverdueAgeMs } from "#core/platform/clusters/names.ts";
import { computeProofLimitDays } from "#core/restore/drills/index.ts";
import type { NotNeededMark, Safeguard } from "./contract.ts";
import { type SafeguardFormName, type SafeguardName, safeguardNames } from "./names.ts";
import type { ChannelSettings, Protection } from "./protection.ts";
import type { LatestRun } from "./store.ts";

/** What has really happened in a datacenter. */
export type SafeguardActivity = {
  nowMs: number;
  objectiveMinutes: number;
  lastGood: { id: string; takenAt: string } | null;
  lastProven: { at: string } | null;
  latestRun: LatestRun | null;
  /** The latest snapshot with a good copy that would outlive the Snapkeep host. */
  latestOffHost: { takenAt: Date; destinationName: string } | null;
  /** The destinations that would outlive the Snapkeep host. */
  offHostIds: ReadonlySet<string>;
  /** By channel ID. */
  lastDeliveries: ReadonlyMap<string, { hasFailed: boolean; at: Date }>;
};

/** The safeguard is missing if it has an action. */
type SafeguardContent = {
  title: string;
  short: string;
  detail?: string;
  at?: Date;
  action?: NonNullable<Safeguard["action"]>;
  /** Until when it stays met, even if nothing more happens. */
  holdsUntilMs?: number;
};
export type JudgedSafeguard = Safeguard & Pick<SafeguardContent, "holdsUntilMs">;

const createLinkFactory =
  (href: string, permission: Permission) => (label: string, form?: SafeguardFormName) =>
    ({ kind: "link", label, href, permission, ...(form && { form }) }) as const;
const linkToSchedules = createLinkFactory("/schedules", "schedule.manage");
const linkToDestinations = createLinkFactory("/destinations", "destination.manage");
const linkToChannels = createLinkFactory("/alerts", "alert.manage");

/** Reading a cron expression takes longer than all five safeguards, and a fleet has few different ones. */
const cronDescriptions = new Map<string, string>();
function describeTimetable({ cron, timeZone }: { cron: string; timeZone: string }): string {
  const words = cronDescriptions.getOrInsertComputed(cron, () => describeCron(cron));
  return /\d:\d/.test(words) ? `${words} (${timeZone})` : words;
}

const frequencies: readonly (readonly [RegExp, string])[] = [
  [/^\* \* \* \* \*$/, "Every minute"],
  [/^(?:\*|\d+-59)\/(\d+) \* \* \* \*$/, "Every $1 min"],
  [/^\d+ \* \* \* \*$/, "Hourly"],
  [/^\d+ (?:\*|\d+-23)\/(\d+) \* \* \*$/, "Every $1 h"],
  [/^\d+ \d+ \* \* \*$/, "Daily"],
  [/^\d+ \d+ \* \* \w+$/, "Weekly"],
];
function formatFrequency(cron: string): string {
  const plain = cron.trim().replace(/\s+/g, " ");
  const frequency = frequencies.find(([pattern]) => pattern.test(plain));
  return frequency === undefined ? "Custom" : plain.replace(...frequency);
}

function judgeScheduleSafeguard(
  { schedule }: Protection,
  { latestRun }: SafeguardActivity,
): SafeguardContent {
  if (schedule === null)
    return { title: "No schedule", short: "None", action: linkToSchedules("Add schedule…", "schedule") };
  if (!schedule.enabled)
    return {
      title: "The schedule is disabled",
      short: "Disabled",
      action: linkToSchedules("Enable schedule…", "schedule"),
    };
  const common = { detail: describeTimetable(schedule), at: latestRun?.dueAt };
  const action = createLinkFactory("/schedules", "snapshot.read")("View runs");
  if (latestRun?.state === "failed" || latestRun?.state === "retrying")
    return { title: "The latest scheduled run failed", short: "Failing", ...common, action };
  if (latestRun?.state === "missed")
    return { title: "The latest scheduled run was missed", short: "Missed", ...common, action };
  return { title: "Snapshots are scheduled", short: formatFrequency(schedule.cron), ...common };
}

function judgeCopySafeguard({ destinations }: Protection, state: SafeguardActivity): SafeguardContent {
  const { latestOffHost, lastGood, offHostIds, nowMs } = state;
  if (latestOffHost !== null) {
    const { takenAt, destinationName } = latestOffHost;
    const isLatest = lastGood !== null && takenAt.getTime() >= Date.parse(lastGood.takenAt);
    const common = { detail: destinationName, at: takenAt };
    const holdsUntilMs = takenAt.getTime() + computeOverdueAgeMs(state.objectiveMinutes);
    return isLatest || nowMs <= holdsUntilMs
      ? { title: "Off-host copy", short: destinationName, ...common, holdsUntilMs }
      : {
          title: "The off-host copy is too old",
          short: "Too old",
          ...common,
          action: linkToDestinations("View destinations"),
        };
  }
  const used = destinations.filter(({ enabled }) => enabled);
  const offHost = used.filter(({ id }) => offHostIds.has(id));
  const title = "No off-host copy";
  if (offHost.length > 0) {
    const detail = `No good copy in ${formatShortList(offHost.map(({ name }) => name))}`;
    return { title, short: "No good copy", detail, action: linkToDestinations("View destinations") };
  }
  if (used.length === 0 && destinations.length > 0)
    return {
      title,
      short: "None",
      detail: "All destinations are disabled",
      action: linkToDestinations("View destinations"),
    };
  const detail = used.length === 0 ? "" : "All copies are on the Snapkeep host";
  return { title, short: "None", detail, action: linkToDestinations("Add destination…", "destination") };
}

function judgeRetentionSafeguard({ retention }: Protection): SafeguardContent {
  if (!retention?.enabled)
    return {
      title: "Retention is off",
      short: "Off",
      action: linkToSchedules("Turn on retention…", "retention"),
    };
  const ruleTexts = describeKeepRules(retention);
  return {
    title: "Retention is on",
    short: ruleTexts.at(-1) ?? "On",
    detail: ruleTexts.length === 0 ? "" : `Snapshots kept: ${ruleTexts.join(", ")}`,
  };
}

function judgeDrillSafeguard(
  { drillSchedule }: Protection,
  { lastProven, lastGood, nowMs }: SafeguardActivity,
): SafeguardContent {
  const action =
    lastGood === null
      ? createLinkFactory("/drills", "snapshot.read")("Restore drills")
      : ({ kind: "drill", label: "Run drill", snapshotId: lastGood.id, permission: "drill.run" } as const);
  if (lastProven === null) return { title: "No restore proven yet", short: "Never", action };
  const at = new Date(lastProven.at);
  const limitDays = computeProofLimitDays(drillSchedule);
  const holdsUntilMs = at.getTime() + limitDays * dayMs;
  return nowMs <= holdsUntilMs
    ? { title: "Restore proven", short: "", at, holdsUntilMs }
    : { title: `No restore proven in ${limitDays} days`, short: "", at, action };
}

/** The alerts of a datacenter in trouble. Different channels can get them. */
const criticalAlerts = ["no-snapshot", "overdue", "no-leader", "unreachable", "removal"].map(
  (condition) => `${condition} critical`,
);
/** Only users who manage channels may see their names. */
const formatChannelKinds = (channels: readonly ChannelSettings[], note = ""): string =>
  [...new Set(channels.map(({ kind }) => `${channelKindLabels[kind]}${note}`))].join(", ");
const coverAllCriticalAlerts = (channels: readonly ChannelSettings[]): boolean =>
  criticalAlerts.every((alert) => channels.some(({ alerts }) => alerts.has(alert)));

/** Why the channels that a datacenter has don't count as a safeguard. */
function explainMissingNotifications(channels: readonly ChannelSettings[]): string {
  if (channels.length === 0) return "";
  const alerting = channels.filter(({ kind }) => kind !== "heartbeat" && kind !== "consul");
  if (alerting.length === 0) return "Only a heartbeat is set up, which gets no alerts";
  return alerting.some(({ enabled }) => enabled)
    ? "The channels only get other alerts"
    : "All channels are disabled";
}

function judgeNotificationSafeguard(
  { channels }: Protection,
  { lastDeliveries }: SafeguardActivity,
): SafeguardContent {
  const criticalChannels = channels.filter(
    ({ enabled, alerts }) => enabled && criticalAlerts.some((criticalAlert) => alerts.has(criticalAlert)),
  );
  if (criticalChannels.length === 0)
    return {
      title: "Critical alerts aren't sent anywhere",
      short: "None",
      detail: explainMissingNotifications(channels),
      action: linkToChannels("Add channel…", "channel"),
    };
  const action = linkToChannels("View channels");
  if (!coverAllCriticalAlerts(criticalChannels))
    return {
      title: "Some critical alerts have no channel",
      short: "Partial",
      detail: formatChannelKinds(criticalChannels),
      action,
    };
  const broken = criticalChannels.filter(
    ({ id, recipient }) => recipient === null || lastDeliveries.get(id)?.hasFailed,
  );
  const working = criticalChannels.filter((channel) => !broken.includes(channel));
  if (coverAllCriticalAlerts(working)) {
    const untested = working.filter(({ id }) => !lastDeliveries.has(id));
    const tested = working.filter((channel) => !untested.includes(channel));
    const detail = [formatChannelKinds(tested), formatChannelKinds(untested, " (untested)")]
      .filter(Boolean)
      .join(", ");
    return { title: "Notifications are on", short: formatChannelKinds(working), detail };
  }
  const at = broken.map(({ id }) => lastDeliveries.get(id)).find((last) => last?.hasFailed)?.at;
  const title = at === undefined ? "A channel can't send notifications" : "The last notification failed";
  return { title, short: "Failing", detail: formatChannelKinds(broken), at, action };
}

const safeguardJudges: Record<
  SafeguardName,
  (protection: Protection, state: SafeguardActivity) => SafeguardContent
> = {
  schedule: judgeScheduleSafeguard,
  copy: judgeCopySafeguard,
  retention: judgeRetentionSafeguard,
  drill: judgeDrillSafeguard,
  notified: judgeNotificationSafeguard,
};

/** The five safeguards. Marking one as not needed only changes its state, never its texts. */
export function judgeSafeguards(
  protection: Protection,
  state: SafeguardActivity,
  marks: Partial<Record<SafeguardName, NotNeededMark>>,
): JudgedSafeguard[] {
  return safeguardNames.map((name) => {
    const {
      title,
      short,
      detail = "",
      at,
      action = null,
      ...validity
    } = safeguardJudges[name](protection, state);
    const notNeeded = action === null ? null : (marks[name] ?? null);
    const gap = notNeeded === null ? "gap" : "not_needed";
    const words = { title, short, detail, at: at?.toISOString() ?? null };
    return { name, state: action === null ? "ok" : gap, ...words, action, notNeeded, ...validity };
  });
}
