import { z } from "zod";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import type { ChannelMessage } from "#core/monitoring/channels/index.ts";
import { isHeartbeatKind, isMoreSevere, severities } from "#core/monitoring/channels/names.ts";
import { conditionNames, getConditionKind } from "../conditions/find-conditions.ts";
import { hasFolders } from "../folders/channel-folders.ts";
import { isConditionChosen, mergeAlertTexts, toCauseKey } from "../names.ts";
import type { AlertRecord, ChannelRecord } from "../store.ts";
import { type AlertReceipt, parseLatestMessages } from "./receipts.ts";

/** An open alert. Unless `sends` says otherwise, channels get it and its reminders. */
export type SendableAlert = AlertRecord & { sends?: "once" | "nothing" };
export type CheckedAlerts = { open: readonly SendableAlert[]; ended: readonly AlertRecord[] };
type Kind = Exclude<ChannelMessage["kind"], "test">;

const storedChoice = defineStoredJson("the alerts that a channel gets", z.array(z.enum(conditionNames)));

/** A channel whose choice can't be read gets all alerts. */
export const parseChosenAlerts = (onlyJson: string) => storedChoice.readOr(onlyJson, []);

/** Whether a channel's settings include an alert. */
export function isSubscribedTo(
  channel: ChannelRecord,
  alert: Pick<AlertRecord, "clusterId" | "condition" | "datacenter" | "severity">,
): boolean {
  if (hasFolders(channel)) return false;
  const { clusterId, datacenter, leastSeverity, onlyJson } = channel;
  const only = parseChosenAlerts(onlyJson);
  // A channel that is saved with warnings and names losses has asked for their notices, too.
  const isNamedLoss = alert.condition === "loss" && only.includes("loss") && leastSeverity === "warning";
  if (!isNamedLoss && isMoreSevere(leastSeverity, alert.severity)) return false;
  if (!isConditionChosen(only, alert.condition)) return false;
  if (clusterId === null) return true;
  return alert.clusterId === clusterId && (datacenter === null || alert.datacenter === datacenter);
}

/** Every condition that a channel gets within its scope, with each of its severities: `overdue critical`. */
export function listSubscribedAlerts(channel: ChannelRecord): ReadonlySet<string> {
  if (isHeartbeatKind(channel.kind)) return new Set();
  const possible = conditionNames.flatMap((condition) =>
    severities
      .slice(0, severities.indexOf(getConditionKind(condition).worst ?? "warning") + 1)
      .map((severity) => ({ ...channel, condition, severity })),
  );
  const wanted = possible.filter((alert) => isSubscribedTo(channel, alert));
  return new Set(wanted.map(({ condition, severity }) => `${condition} ${severity}`));
}

/**
 * What a channel needs about an open alert or a team's event. What never arrived is tried again when a reminder would
 * be due, even if it gets no reminders.
 */
export function chooseMessageKind(
  { repeatHours }: ChannelRecord,
  topic: Pick<SendableAlert, "severity" | "sends"> & {
    lastSentAt: string | undefined;
    getsReminders: boolean;
  },
  { received, awaited }: AlertReceipt,
  now: Date,
): "raised" | "repeated" | "none" {
  const { severity, sends, lastSentAt, getsReminders } = topic;
  const isDue =
    sends !== "once" &&
    lastSentAt !== undefined &&
    repeatHours > 0 &&
    // If the clock was set back, the last time is in the future.
    Math.abs(now.getTime() - Date.parse(lastSentAt)) >= repeatHours * hourMs;
  if (!isMoreSevere(severity, received)) return isDue && getsReminders ? "repeated" : "none";
  return isDue || isMoreSevere(severity, awaited) ? "raised" : "none";
}

/**
 * Selects the messages for a channel, in groups: alerts that are worse than what it has received or is waiting for,
 * alerts that are due for a reminder, and the end of alerts that it may have received. The alerts of one cause are sent
 * as one, under the key that the channel got first.
 */
export function selectPendingMessages(
  channel: ChannelRecord,
  { open, ended }: CheckedAlerts,
  getReceipt: (alert: AlertRecord) => AlertReceipt,
  now: Date,
): { kind: Kind; alarms: AlertRecord[] }[] {
  const getLastSentTime = (alert: AlertRecord): string | undefined =>
    parseLatestMessages(alert)[channel.id]?.at;
  const deservesReminders = ({ condition, since, severity }: SendableAlert): boolean => {
    if (severity === "critical") return true;
    const { remindsForMs } = getConditionKind(condition);
    return remindsForMs === undefined || Math.abs(now.getTime() - since.getTime()) < remindsForMs;
  };
  const wanted = [...Map.groupBy(open, ({ key }) => toCauseKey(key)).values()]
    .map((group): SendableAlert | null => {
      const current = group.filter(({ sends }) => sends !== "nothing");
      const subscribed = current.find((alert) => isSubscribedTo(channel, alert));
      const words = mergeAlertTexts(current);
      if (subscribed === undefined || words === undefined) return null;
      const { id, key, condition, since, toldJson } =
        group.find((alert) => getLastSentTime(alert) !== undefined) ?? subscribed;
      return { ...words, id, key, condition, since, toldJson };
    })
    .filter((alert) => alert !== null);
  const byKind = Map.groupBy(wanted, (alert) => {
    const topic = { ...alert, lastSentAt: getLastSentTime(alert), getsReminders: deservesReminders(alert) };
    return chooseMessageKind(channel, topic, getReceipt(alert), now);
  });
  const groups = [
    { kind: "raised" as const, alarms: byKind.get("raised") ?? [] },
    { kind: "repeated" as const, alarms: byKind.get("repeated") ?? [] },
    { kind: "resolved" as const, alarms: ended.filter((alert) => getLastSentTime(alert) !== undefined) },
  ];
  return groups.filter(({ alarms: alerts }) => alerts.length > 0);
}
