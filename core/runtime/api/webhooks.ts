import { z } from "zod";
import { snapshotChange } from "#core/inspect/changes/contract.ts";
import { severities } from "#core/monitoring/channels/names.ts";

const timestamp = z.string().describe("The time of this attempt to send the message, in ISO 8601.");

const alert = z.object({
  key: z.string().describe("Identical in all messages about the same alert. Don't parse it."),
  condition: z
    .string()
    .optional()
    .describe("The alert's condition, such as `overdue`. Test messages have none."),
  severity: z.enum(severities),
  title: z.string(),
  detail: z.string(),
  since: z.string().describe("When the alert began, in ISO 8601."),
  link: z.string().optional().describe("The page that helps with this alert."),
  manual: z.string().optional().describe("The matching section of the docs. Resolved alerts have none."),
});

const alertMessage = z.object({
  type: z.enum(["alarm.raised", "alarm.repeated", "alarm.resolved", "alarm.test"]),
  timestamp,
  data: z.object({ alarms: z.array(alert), link: z.string() }),
});

const { snapshotId, takenAt, clusterId, datacenter, before, added, changed, removed, kinds } =
  snapshotChange.shape;

const snapshotMessage = z.object({
  type: z.literal("snapshot.changed"),
  timestamp,
  data: z.object({
    ...{ snapshotId, takenAt, clusterId, datacenter, before, added, changed, removed },
    kinds: z.array(kinds.element.omit({ churn: true })),
    link: z.string(),
  }),
});

/** The requests that a webhook channel sends, for the OpenAPI document. */
export const webhooks = {
  alert: { summary: "Alerts were raised, repeated or resolved", body: alertMessage },
  snapshot: { summary: "A new snapshot was compared with the previous one", body: snapshotMessage },
};

/** The headers of Standard Webhooks. */
export const webhookHeaders = {
  "webhook-id": "The ID of the message. A retry has the same ID.",
  "webhook-timestamp": "The time of this attempt, in seconds since 1970.",
  "webhook-signature": "The signature of the ID, the timestamp and the body, made with the channel's secret.",
};
