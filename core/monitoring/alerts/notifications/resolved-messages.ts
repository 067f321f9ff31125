import { z } from "zod";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import type { AlertText } from "#core/monitoring/channels/index.ts";
import { severities } from "#core/monitoring/channels/names.ts";
import type { DeliveryRecord } from "../store.ts";

/** Messages are written back after each attempt, so these schemas keep fields that they don't know. */
const alertText: z.ZodType<AlertText> = z.looseObject({
  key: z.string(),
  condition: z.string().exactOptional(),
  severity: z.enum(severities),
  title: z.string(),
  detail: z.string(),
  reasons: z.string().exactOptional(),
  since: z.string(),
  manual: z.string().exactOptional(),
  link: z.string().exactOptional(),
});
const alertTexts = z.array(alertText).readonly();

/** A stored message, with the state of its delivery. */
const queuedMessage = z.looseObject({
  id: z.string(),
  kind: z.enum(["raised", "repeated", "resolved", "test", "snapshot", "restore"]),
  link: z.string(),
  alarms: alertTexts,
  snapshot: z.looseObject({}).exactOptional(),
  /** Alerts that arrived before the rest failed. They aren't sent again. */
  arrived: alertTexts.optional(),
  /** An attempt without a known result may have succeeded. */
  mayHaveArrived: z.boolean().optional(),
  /** Alerts that may be open in the channel whatever becomes of this message, as when their last end never arrived. */
  stillOpen: alertTexts.optional(),
  /** For the end of alerts: it only contains alerts that the channel may have received. */
  isSettled: z.boolean().optional(),
});
export type StoredMessage = z.infer<typeof queuedMessage>;
const storedMessage = defineStoredJson("a notification", queuedMessage);

type Row = Pick<DeliveryRecord, "id" | "kind" | "messageJson" | "state">;
type ParsedDelivery = Row & { message: StoredMessage };

export const parseStoredMessage = ({ messageJson }: Pick<Row, "messageJson">): StoredMessage | null =>
  storedMessage.readOr(messageJson, null);

/**
 * Keeps the messages of a channel in order, although they wait for different times:
 * - If an alert ended before the channel received it, neither the alert nor its end is sent. An incident that is opened
 *   after the end of its alert would never be closed.
 * - If the same alert is raised again while the message about its end waits, that message is dropped. It would close
 * the new incident.
 * @param rows the channel's messages since the start of the alerts whose end is waiting.
 * @returns the changed messages with their remaining alerts.
 */
export function reconcileResolvedMessages(rows: readonly Row[]): { id: string; message: StoredMessage }[] {
  const deliveries = rows
    .map((row): ParsedDelivery | null => {
      const message = parseStoredMessage(row);
      return message === null ? null : { ...row, message };
    })
    .filter((delivery) => delivery !== null);
  const ends = deliveries.filter(({ kind, state }) => kind === "resolved" && state === "waiting");
  const raisingDeliveries = deliveries.filter(({ kind }) => kind === "raised" || kind === "repeated");
  const receivedKeys = new Set(raisingDeliveries.flatMap(listPossiblyReceivedAlerts).map(toOccurrenceKey));
  const ended = new Set(ends.flatMap(({ message }) => message.alarms).map(toOccurrenceKey));
  const begun = raisingDeliveries.flatMap(({ message }) => message.alarms);
  const findRecurrence = ({ key, since }: AlertText) =>
    begun.find((candidate) => candidate.key === key && candidate.since > since);

  const reopened = new Set<string>();
  const settled = ends.map(({ id, message }) => {
    const receivedAlerts = message.alarms.filter(
      (alert) => message.isSettled === true || receivedKeys.has(toOccurrenceKey(alert)),
    );
    for (const next of receivedAlerts.map(findRecurrence))
      if (next !== undefined) reopened.add(toOccurrenceKey(next));
    const alerts = receivedAlerts.filter((alert) => findRecurrence(alert) === undefined);
    return { id, before: message, message: { ...message, alarms: alerts, isSettled: true } };
  });
  const overtaken = raisingDeliveries
    .filter(({ state }) => state === "waiting")
    .map(({ id, message }) => {
      const stillOpen = message.alarms.filter((alert) => reopened.has(toOccurrenceKey(alert)));
      const alerts = message.alarms.filter((alert) => !ended.has(toOccurrenceKey(alert)));
      return {
        id,
        before: message,
        message: { ...message, alarms: alerts, stillOpen: [...(message.stillOpen ?? []), ...stillOpen] },
      };
    });
  return [...overtaken, ...settled]
    .filter(({ before, message }) => JSON.stringify(before) !== JSON.stringify(message))
    .map(({ id, message }) => ({ id, message }));
}

const listPossiblyReceivedAlerts = ({ state, message }: ParsedDelivery): readonly AlertText[] => [
  ...(message.arrived ?? []),
  ...(message.stillOpen ?? []),
  ...(state === "sent" || message.mayHaveArrived === true ? message.alarms : []),
];

/** Includes the time, because the same condition can occur again. */
export const toOccurrenceKey = ({ key, since }: Pick<AlertText, "key" | "since">): string =>
  `${since} ${key}`;
