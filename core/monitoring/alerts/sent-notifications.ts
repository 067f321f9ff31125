import { groupBy } from "#core/kernel/group-by.ts";
import type { AlertView } from "./contract.ts";
import { causeOf } from "./names.ts";
import { latestMessagesOf } from "./receipts.ts";
import type { AlertRecord, AlertStore } from "./store.ts";

/**
 * Finds the last notifications about open alerts and whether they arrived. A message has the same time as the entry in
 * its alerts.
 */
export async function readSentNotifications(
  store: Pick<AlertStore, "deliveriesAt">,
  alerts: readonly AlertRecord[],
): Promise<(alert: AlertRecord) => AlertView["told"]> {
  const times = new Set(
    alerts.flatMap((alert) => Object.values(latestMessagesOf(alert)).map(({ at }) => at)),
  );
  const sent = times.size === 0 ? [] : await store.deliveriesAt([...times].map((time) => new Date(time)));
  const ofCause = groupBy(alerts, ({ key }) => causeOf(key));
  const timesOf = ({ key }: AlertRecord) =>
    new Map(ofCause.get(causeOf(key))?.flatMap((one) => Object.entries(latestMessagesOf(one))));
  return (alert) =>
    [...timesOf(alert)].flatMap(([channelId, { at: time }]) => {
      const its = sent.find((one) => one.channelId === channelId && one.at.toISOString() === time);
      if (its === undefined) return [];
      return [{ channelName: its.channelName, at: time, state: its.state }];
    });
}
