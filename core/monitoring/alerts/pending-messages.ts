import { hourMs } from "#core/kernel/durations.ts";
import type { Message } from "#core/monitoring/channels/index.ts";
import { severities } from "#core/monitoring/channels/names.ts";
import { conditionNames, kindOf } from "./find-conditions.ts";
import { isHeartbeat } from "./heartbeats.ts";
import { isChosen } from "./names.ts";
import type { AlertRecord, ChannelRecord } from "./store.ts";

export type SentTimes = Record<string, string>;
type Kind = Exclude<Message["kind"], "test">;

export const sentTimesOf = ({ toldJson }: Pick<AlertRecord, "toldJson">): SentTimes =>
  JSON.parse(toldJson) as SentTimes;

/** Whether a channel's settings include an alert. */
function concerns(
  { clusterId, datacenter, leastSeverity, onlyJson }: ChannelRecord,
  alert: Pick<AlertRecord, "clusterId" | "condition" | "datacenter" | "severity">,
): boolean {
  const only = JSON.parse(onlyJson) as string[];
  // The notices of losses used to be warnings, and a channel that names losses has asked for them.
  const isNamedLoss = alert.condition === "loss" && only.includes("loss") && leastSeverity === "warning";
  if (!isNamedLoss && severities.indexOf(alert.severity) < severities.indexOf(leastSeverity)) return false;
  if (!isChosen(only, alert.condition)) return false;
  if (clusterId === null) return true;
  return alert.clusterId === clusterId && (datacenter === null || alert.datacenter === datacenter);
}

/** Every condition that a channel gets within its scope, with each of its severities: `overdue critical`. */
export function alertsOf(channel: ChannelRecord): ReadonlySet<string> {
  if (isHeartbeat(channel.kind)) return new Set();
  const possible = conditionNames.flatMap((condition) =>
    severities
      .slice(0, severities.indexOf(kindOf(condition).worst ?? "warning") + 1)
      .map((severity) => ({ ...channel, condition, severity })),
  );
  const wanted = possible.filter((alert) => concerns(channel, alert));
  return new Set(wanted.map(({ condition, severity }) => `${condition} ${severity}`));
}

/**
 * Selects the messages for a channel, in groups: new alerts, alerts that are due for a reminder, and the end of alerts
 * that it received.
 */
export function pendingMessages(
  channel: ChannelRecord,
  { open, ended }: { open: readonly AlertRecord[]; ended: readonly AlertRecord[] },
  now: Date,
): { kind: Kind; alarms: AlertRecord[] }[] {
  const toldAt = (alert: AlertRecord): string | undefined => sentTimesOf(alert)[channel.id];
  const isDue = (at: string | undefined): boolean =>
    at !== undefined &&
    channel.repeatHours > 0 &&
    // If the clock was set back, the last time is in the future.
    Math.abs(now.getTime() - Date.parse(at)) >= channel.repeatHours * hourMs;
  const isUrgent = ({ condition, since }: AlertRecord): boolean => {
    const { remindsForMs } = kindOf(condition);
    return remindsForMs === undefined || Math.abs(now.getTime() - since.getTime()) < remindsForMs;
  };
  const wanted = open.filter((alert) => concerns(channel, alert));
  const groups = [
    { kind: "raised" as const, alarms: wanted.filter((alert) => toldAt(alert) === undefined) },
    { kind: "repeated" as const, alarms: wanted.filter((alert) => isDue(toldAt(alert)) && isUrgent(alert)) },
    { kind: "resolved" as const, alarms: ended.filter((alert) => toldAt(alert) !== undefined) },
  ];
  return groups.filter(({ alarms: alerts }) => alerts.length > 0);
}
