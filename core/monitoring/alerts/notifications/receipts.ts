import { z } from "zod";
import type { Tx } from "#core/engine/db/index.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import type { AlertText } from "#core/monitoring/channels/index.ts";
import { findWorstSeverity, type Severity, severities } from "#core/monitoring/channels/names.ts";
import { getConditionKind } from "../conditions/find-conditions.ts";
import type { AlertRecord, AlertStore, ChannelRecord, DeliveryRecord } from "../store.ts";
import { parseStoredMessage, toOccurrenceKey } from "./resolved-messages.ts";

/** The latest message about an alert for one channel. Its delivery has the same time, and says what became of it. */
export const latestMessage = z.object({
  at: z.string(),
  severity: z.enum(severities).optional(),
  /** The highest severity that the channel had received before. */
  received: z.enum(severities).nullable().optional(),
});
type LatestMessage = z.infer<typeof latestMessage>;
const storedMessages = defineStoredJson("when an alert was sent", z.record(z.string(), latestMessage));

/** By the ID of the channel. */
export const parseLatestMessages = ({ toldJson }: Pick<AlertRecord, "toldJson">) =>
  storedMessages.readOr(toldJson, {});

export const toJsonWithLatestMessage = (
  alert: AlertRecord,
  channelId: string,
  latest: LatestMessage,
): string => JSON.stringify({ ...parseLatestMessages(alert), [channelId]: latest });

/** The highest severities of an alert that a channel has received, and that it is waiting for. */
export type AlertReceipt = { received: Severity | null; awaited: Severity | null };

/** What a channel is told of: an alert, or an event in a team's folder. */
type Topic = Pick<AlertText, "key" | "severity" | "since"> & {
  latest: LatestMessage | undefined;
  /** Whether it has become worse than a message has said. */
  hasSpread?: (sent: AlertText) => boolean;
};
export type ReceiptStore = Pick<AlertStore, "findLastSentTime" | "listChannelMessagesByTimes">;

export async function readAlertReceipts(
  store: ReceiptStore,
  { channel, open, now }: { channel: ChannelRecord; open: readonly AlertRecord[]; now: Date },
  tx: Tx,
): Promise<(alert: AlertRecord) => AlertReceipt> {
  const toTopic = (alert: AlertRecord): Topic => ({
    ...alert,
    since: alert.since.toISOString(),
    latest: parseLatestMessages(alert)[channel.id],
    hasSpread: (sent) => getConditionKind(alert.condition).hasSpread?.(alert, sent) === true,
  });
  const getReceipt = await readReceipts(store, { channel, topics: open.map(toTopic), now }, tx);
  return (alert) => getReceipt(toTopic(alert));
}

/**
 * Reads what has become of a channel's messages. A message whose last attempt has failed is awaited until the channel
 * is saved or works again, because another one would fail in the same way.
 */
export async function readReceipts(
  store: ReceiptStore,
  { channel, topics, now }: { channel: ChannelRecord; topics: readonly Topic[]; now: Date },
  tx?: Tx,
): Promise<(topic: Topic) => AlertReceipt> {
  const times = [...new Set(topics.map(({ latest }) => latest?.at).filter((at) => at !== undefined))];
  const rows = times.length === 0 ? [] : await store.listChannelMessagesByTimes(channel.id, times, tx);
  const sentAt = rows.some(({ state }) => state === "failed")
    ? await store.findLastSentTime(channel.id, tx)
    : null;
  const repairedMs = Math.max(channel.updatedAt.getTime(), sentAt?.getTime() ?? 0);
  // After the clock was set back, a failure in the future would outlast every repair.
  const isAwaited = ({ finishedAt }: DeliveryRecord): boolean =>
    finishedAt === null || (finishedAt.getTime() > repairedMs && finishedAt <= now);
  const mentions = Map.groupBy(rows.flatMap(listAlertsWithArrivalState), toOccurrenceKey);

  return (topic) => {
    const { latest } = topic;
    if (latest === undefined) return { received: null, awaited: null };
    const alertMentions = mentions.get(toOccurrenceKey(topic));
    // An alert can outlast the history of notifications.
    if (alertMentions === undefined)
      return {
        received: findWorstSeverity([latest.received, latest.severity ?? topic.severity]),
        awaited: null,
      };
    const current = alertMentions.filter((sent) => !topic.hasSpread?.(sent));
    if (current.length === 0) return { received: null, awaited: null };
    // Only what a channel has received gets a reminder.
    const received = current.filter(({ hasArrived, row }) => hasArrived || row.kind === "repeated");
    return {
      received: findWorstSeverity([latest.received, ...received.map(({ severity }) => severity)]),
      awaited: findWorstSeverity(current.filter(({ row }) => isAwaited(row)).map(({ severity }) => severity)),
    };
  };
}

function listAlertsWithArrivalState(row: DeliveryRecord) {
  const { alarms: alerts = [], arrived = [] } = parseStoredMessage(row) ?? {};
  return [
    ...arrived.map((alert) => ({ ...alert, row, hasArrived: true })),
    ...alerts.map((alert) => ({ ...alert, row, hasArrived: row.state === "sent" })),
  ];
}
