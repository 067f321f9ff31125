import { type ChannelSender, truncateMessageLine } from "./message.ts";
import { postJson } from "./send-http.ts";

const summaryMax = 1_024;

/**
 * Events API v2: one incident per alert. The same key opens, updates and closes it. PagerDuty accepts about a hundred
 * events per minute, so the rest of a large outage follows in the next attempt.
 */
export const sendToPagerDuty: ChannelSender<{ url: string; routingKey: string }> = async (
  { url, routingKey, caFile },
  { kind, alarms: alerts, link },
  targets,
  { arrived, signal },
) => {
  const extra = { caFile, secrets: [routingKey] };
  for (const alert of alerts) {
    signal?.throwIfAborted();
    const { key, severity, title, detail, since, manual } = alert;
    const event = {
      routing_key: routingKey,
      dedup_key: `snapkeep/${key}`,
      event_action: kind === "resolved" ? "resolve" : "trigger",
      client: "Snapkeep",
      client_url: alert.link ?? link,
      ...(manual === undefined ? {} : { links: [{ href: manual, text: "Docs" }] }),
      payload: {
        summary: truncateMessageLine(title, summaryMax),
        source: key,
        severity: severity === "notice" ? "info" : severity,
        timestamp: since,
        component: "consul",
        custom_details: { detail },
      },
    };
    await postJson(url, event, targets, extra);
    arrived(alert);
    // Closes the test incident immediately, so that it doesn't wake anyone for long.
    if (kind === "test") await postJson(url, { ...event, event_action: "resolve" }, targets, extra);
  }
};
