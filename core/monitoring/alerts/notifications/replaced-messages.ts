import type { AlertText } from "#core/monitoring/channels/index.ts";
import { isMoreSevere } from "#core/monitoring/channels/names.ts";
import type { DeliveryRecord } from "../store.ts";
import { parseStoredMessage, type StoredMessage, toOccurrenceKey } from "./resolved-messages.ts";

/**
 * Takes an alert out of a waiting message if a later one has it, too. Otherwise the retry of "almost full" could arrive
 * after "full", and a repaired channel would get all the reminders that it has missed.
 * @returns the changed messages with their remaining alerts.
 */
export function dropReplacedAlerts(
  waiting: readonly DeliveryRecord[],
): { id: string; message: StoredMessage }[] {
  const deliveries = waiting
    .map((row) => {
      const message = row.kind === "raised" || row.kind === "repeated" ? parseStoredMessage(row) : null;
      return message === null ? null : { ...row, message };
    })
    .filter((delivery) => delivery !== null);
  const mentions = Map.groupBy(
    deliveries.flatMap(({ at, message }) => message.alarms.map((alert) => ({ ...alert, at }))),
    toOccurrenceKey,
  );
  return deliveries
    .map(({ id, at, message }) => {
      // After the clock was set back, the worse message can look like the earlier one.
      const isReplaced = (alert: AlertText): boolean =>
        (mentions.get(toOccurrenceKey(alert)) ?? []).some(
          (mention) => mention.at > at && !isMoreSevere(alert.severity, mention.severity),
        );
      const replaced = message.alarms.filter(isReplaced);
      if (replaced.length === 0) return null;
      const left = message.alarms.filter((alert) => !isReplaced(alert));
      const stillOpen = [...(message.stillOpen ?? []), ...(message.mayHaveArrived ? replaced : [])];
      return { id, message: { ...message, alarms: left, stillOpen } };
    })
    .filter((delivery) => delivery !== null);
}
