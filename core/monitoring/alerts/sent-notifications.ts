import { groupBy } from "#core/kernel/group-by.ts";
import type { AlertView } from "./contract.ts";
import { toCauseKey } from "./names.ts";
import { parseLatestMessages } from "./receipts.ts";
import type { AlertRecord, AlertStore } from "./store.ts";

/**
 * Finds the last notifications about open alerts and whether they arrived. A message has the same time as the entry in
 * its alerts.
 */
export async function readSentNotifications(
  store: Pick<AlertStore, "listDeliveriesByTimes">,
  alerts: readonly AlertRecord[],
): Promise<(alert: AlertRecord) => AlertView["told"]> {
  const times = new Set(
    alerts.flatMap((alert) => Object.values(parseLatestMessages(alert)).map(({ at }) => at)),
  );
  const sent =
    times.size === 0 ? [] : await store.listDeliveriesByTimes([...times].map((time) => new Date(time)));
  const ofCause = groupBy(alerts, ({ key }) => toCauseKey(key));
  const collectLatestMessages = ({ key }: AlertRecord) =>
    new Map(
      ofCause
        .get(toCauseKey(key))
        ?.flatMap((relatedAlert) => Object.entries(parseLatestMessages(relatedAlert))),
    );
  return (alert) =>
    [...collectLatestMessages(alert)].flatMap(([channelId, { at: time }]) => {
      const delivery = sent.find(
        (candidate) => candidate.channelId === channelId && candidate.at.toISOString() === time,
      );
      if (delivery === undefined) return [];
      return [{ channelName: delivery.channelName, at: time, state: delivery.state }];
    });
}
