import type { Message } from "#core/channels/index.ts";
import { severities } from "#core/channels/names.ts";
import { hourMs } from "#core/kernel/durations.ts";
import { conditionNames, kindOf } from "./find-conditions.ts";
import { isHeartbeat } from "./heartbeats.ts";
import { isChosen } from "./names.ts";
import type { AlarmRecord, ChannelRecord } from "./store.ts";

export type SentTimes = Record<string, string>;
type Kind = Exclude<Message["kind"], "test">;

export const sentTimesOf = ({ toldJson }: Pick<AlarmRecord, "toldJson">): SentTimes =>
  JSON.parse(toldJson) as SentTimes;

/** Whether a channel's settings include an alert. */
function concerns(
  { clusterId, datacenter, leastSeverity, onlyJson }: ChannelRecord,
  alarm: Pick<AlarmRecord, "clusterId" | "condition" | "datacenter" | "severity">,
): boolean {
  if (severities.indexOf(alarm.severity) < severities.indexOf(leastSeverity)) return false;
  if (!isChosen(JSON.parse(onlyJson) as string[], alarm.condition)) return false;
  if (clusterId === null) return true;
  return alarm.clusterId === clusterId && (datacenter === null || alarm.datacenter === datacenter);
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
  { open, ended }: { open: readonly AlarmRecord[]; ended: readonly AlarmRecord[] },
  now: Date,
): { kind: Kind; alarms: AlarmRecord[] }[] {
  const toldAt = (alarm: AlarmRecord): string | undefined => sentTimesOf(alarm)[channel.id];
  const isDue = (at: string | undefined): boolean =>
    at !== undefined &&
    channel.repeatHours > 0 &&
    // If the clock was set back, the last time is in the future.
    Math.abs(now.getTime() - Date.parse(at)) >= channel.repeatHours * hourMs;
  const wanted = open.filter((alarm) => concerns(channel, alarm));
  const groups = [
    { kind: "raised" as const, alarms: wanted.filter((alarm) => toldAt(alarm) === undefined) },
    { kind: "repeated" as const, alarms: wanted.filter((alarm) => isDue(toldAt(alarm))) },
    { kind: "resolved" as const, alarms: ended.filter((alarm) => toldAt(alarm) !== undefined) },
  ];
  return groups.filter(({ alarms }) => alarms.length > 0);
}
