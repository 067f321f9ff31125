import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { type BadgeSpec, type StateName, states } from "#app/_ui/status/states.ts";
import { formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import type { ChannelList, ChannelView, DeliveryPage } from "#core/monitoring/alerts/contract.ts";
import { isConditionChosen } from "#core/monitoring/alerts/names.ts";
import { type ChannelKind, channelKindLabels, severities } from "#core/monitoring/channels/names.ts";

/** Where to find the required values. */
export const channelHelpTexts: Record<ChannelKind, string> = {
  email: "Sent through your SMTP server. Separate multiple addresses with commas.",
  slack: "URL of a Slack incoming webhook.",
  teams:
    "URL of a Teams workflow created from the template “Post to a channel when a webhook request is received”.",
  pagerduty: "Integration key of a PagerDuty service (Events API v2).",
  ntfy: "Topic URL, e.g. https://ntfy.sh/my-backups.",
  webhook: "JSON POST request, signed according to Standard Webhooks.",
  heartbeat:
    "Snapkeep pings this URL every minute while every datacenter meets its RPO. When the pings stop, your monitoring service (Healthchecks, Uptime Kuma) alerts you, even if Snapkeep itself is down.",
  consul:
    "Registers the same service and health checks as the Consul Enterprise snapshot agent, so existing alerts on them keep working. Behind a load balancer, enter the address of one agent, and a token for it.",
};

type Field = { label: string; secret?: true; optional?: true; placeholder?: string };
export const channelFieldTexts: Record<string, Field> = {
  host: { label: "SMTP server", placeholder: "smtp.example.com" },
  port: { label: "Port", placeholder: "587" },
  encryption: { label: "Encryption" },
  username: { label: "Username", optional: true },
  password: { label: "Password", secret: true, optional: true },
  from: { label: "From", placeholder: "snapkeep@example.com" },
  to: { label: "To", placeholder: "ops@example.com" },
  url: { label: "URL", placeholder: "https://" },
  routingKey: { label: "Integration key", secret: true },
  token: { label: "Access token", secret: true, optional: true },
  service: { label: "Service", placeholder: "consul-snapshot", optional: true },
  address: { label: "Address of one Consul agent", placeholder: "http://10.0.3.11:8500", optional: true },
  secret: { label: "Signing secret", secret: true },
  summaries: { label: "Summary of each new snapshot" },
  caFile: {
    label: "CA file on the Snapkeep host",
    optional: true,
    placeholder: "/etc/ssl/certs/company.pem",
  },
};

type DeliveryState = DeliveryPage["rows"][number]["state"];
const deliveryStates = {
  waiting: ["running", "Waiting"],
  sent: ["done", "Sent"],
  failed: ["failed", "Failed"],
} as const satisfies Record<DeliveryState, readonly [StateName, string]>;

/** @param text a problem of the delivery. If a sent message has one, it didn't reach all recipients. */
export function toDeliveryBadge({ state, text }: { state: DeliveryState; text: string | null }): BadgeSpec {
  const [usual, word] = deliveryStates[state];
  const name = state === "sent" && text !== null ? "warning" : usual;
  return { name, word, tone: states[name].tone };
}

/** Whether a channel is notified of a condition at its highest severity. */
export const doesChannelReceiveAlert = (
  { leastSeverity, only, folders }: Pick<ChannelView, "leastSeverity" | "only" | "folders">,
  { name, severity }: Pick<ChannelList["conditions"][number], "name" | "severity">,
): boolean =>
  folders.length === 0 &&
  severities.indexOf(severity) >= severities.indexOf(leastSeverity) &&
  isConditionChosen(only, name);

/** A short description of a channel's alerts. */
export function describeChannelAlerts({
  kind,
  leastSeverity,
  only,
  folders,
  clusterId,
  datacenter,
}: ChannelView): string {
  const scopeText = datacenter === null ? "" : ` for ${formatDatacenterLabel({ clusterId, datacenter })}`;
  if (folders.length > 0) return `messages about ${formatShortList(folders, 3)}${scopeText}`;
  if (kind === "heartbeat") return `pinged every minute while the RPO is met${scopeText}`;
  if (kind === "consul") return `updated every minute${scopeText}`;
  const severityText = {
    critical: "critical alerts",
    warning: "critical alerts and warnings",
    notice: "all alerts",
  }[leastSeverity];
  return `${severityText}${scopeText}${only.length === 0 ? "" : `, limited to ${formatCountWithNoun(only.length, "alert type")}`}`;
}

/** `Slack`, or `Slack 2` if a channel has that name. */
export function suggestChannelName(kind: ChannelKind, channels: readonly { name: string }[]): string {
  const label = channelKindLabels[kind];
  let suggestion = label;
  for (let number = 2; channels.some(({ name }) => name === suggestion); number += 1)
    suggestion = `${label} ${number}`;
  return suggestion;
}
