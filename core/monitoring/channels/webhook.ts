import { Webhook } from "standardwebhooks";
import type { ChannelSender } from "./message.ts";
import { sendHttp } from "./send-http.ts";

/**
 * For all other programs: JSON with a signature according to Standard Webhooks, so that the receiver can verify the
 * sender.
 */
export const sendToWebhook: ChannelSender<{ url: string; secret: string }> = (
  { url, secret, caFile },
  message,
  targets,
) => {
  const now = new Date();
  const { id, kind, alarms: alerts, snapshot, link } = message;
  const [type, data] =
    kind === "snapshot"
      ? ["snapshot.changed", { ...snapshot, link }]
      : [`alarm.${kind}`, { alarms: alerts.map(({ reasons: _, ...alert }) => alert), link }];
  const body = JSON.stringify({ type, timestamp: now.toISOString(), data });
  const headers = {
    "content-type": "application/json",
    "webhook-id": id,
    "webhook-timestamp": String(Math.floor(now.getTime() / 1_000)),
    "webhook-signature": new Webhook(secret).sign(id, now, body),
  };
  const secrets = [secret, headers["webhook-signature"]];
  return sendHttp(url, { headers, body, caFile, secrets }, targets);
};
