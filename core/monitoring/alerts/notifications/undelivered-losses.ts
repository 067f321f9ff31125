import { isHeartbeatKind, isMoreSevere } from "#core/monitoring/channels/names.ts";
import type { AlertRecord, AlertStore } from "../store.ts";
import { isSubscribedTo } from "./pending-messages.ts";
import { readAlertReceipts } from "./receipts.ts";

/** The open alerts about losses that a channel subscribes to, and that none has received with their severity. */
export async function listUndeliveredLossAlerts(store: AlertStore, now: Date): Promise<AlertRecord[]> {
  const open = (await store.listOpenAlerts()).filter(
    ({ condition, severity }) => (condition === "loss" || condition === "removal") && severity !== "notice",
  );
  if (open.length === 0) return [];
  return store.transaction(async (tx) => {
    const channels = (await store.listChannels(tx)).filter(({ kind }) => !isHeartbeatKind(kind));
    let undeliveredAlerts = open.filter((alert) =>
      channels.some((channel) => channel.enabled && isSubscribedTo(channel, alert)),
    );
    for (const channel of channels) {
      const getReceipt = await readAlertReceipts(store, { channel, open: undeliveredAlerts, now }, tx);
      undeliveredAlerts = undeliveredAlerts.filter((alert) =>
        isMoreSevere(alert.severity, getReceipt(alert).received),
      );
    }
    return undeliveredAlerts;
  });
}
