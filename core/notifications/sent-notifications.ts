import type { AlarmView } from "./contract.ts";
import { sentTimesOf } from "./pending-messages.ts";
import type { AlarmRecord, NotificationStore } from "./store.ts";

/**
 * Finds the last notifications about open alerts and whether they arrived. A message has the same time as the entry in
 * its alerts.
 */
export async function readSentNotifications(
  store: Pick<NotificationStore, "deliveriesAt">,
  alarms: readonly AlarmRecord[],
): Promise<(alarm: AlarmRecord) => AlarmView["told"]> {
  const times = new Set(alarms.flatMap((alarm) => Object.values(sentTimesOf(alarm))));
  const sent = times.size === 0 ? [] : await store.deliveriesAt([...times].map((time) => new Date(time)));
  return (alarm) =>
    Object.entries(sentTimesOf(alarm)).flatMap(([channelId, time]) => {
      const its = sent.find((one) => one.channelId === channelId && one.at.toISOString() === time);
      if (its === undefined) return [];
      return [{ channelName: its.channelName, at: time, state: its.state }];
    });
}
