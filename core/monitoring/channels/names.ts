// Without zod, because the browser imports this file.

export const channelKinds = [
  "email",
  "slack",
  "teams",
  "pagerduty",
  "ntfy",
  "webhook",
  "heartbeat",
  "consul",
] as const;
export type ChannelKind = (typeof channelKinds)[number];
export const channelKindLabels: Record<ChannelKind, string> = {
  email: "Email",
  slack: "Slack",
  teams: "Microsoft Teams",
  pagerduty: "PagerDuty",
  ntfy: "ntfy",
  webhook: "Webhook",
  heartbeat: "Heartbeat",
  consul: "Consul service",
};

/** Channels that get a ping every minute while all is well, and no alerts. */
export const isHeartbeatKind = (kind: ChannelKind): boolean => kind === "heartbeat" || kind === "consul";

/** The least severe first. Pages show notices, but only channels that ask for them get them. */
export const severities = ["notice", "warning", "critical"] as const;
export type Severity = (typeof severities)[number];
export const compareBySeverity = (first: { severity: Severity }, other: { severity: Severity }): number =>
  severities.indexOf(other.severity) - severities.indexOf(first.severity);
/** Every severity is worse than none. */
export const isMoreSevere = (severity: Severity, other: Severity | null): boolean =>
  other === null || severities.indexOf(severity) > severities.indexOf(other);
export const findWorstSeverity = (candidates: readonly (Severity | null | undefined)[]): Severity | null =>
  severities.findLast((severity) => candidates.includes(severity)) ?? null;

/** The settings of each kind, in the order of its form. */
export const channelFields = {
  email: ["host", "port", "encryption", "username", "password", "from", "to", "caFile"],
  slack: ["url", "caFile"],
  teams: ["url", "caFile"],
  pagerduty: ["url", "routingKey", "caFile"],
  ntfy: ["url", "token", "caFile"],
  webhook: ["url", "secret", "summaries", "caFile"],
  heartbeat: ["url", "caFile"],
  consul: ["service", "address", "token", "caFile"],
} as const satisfies Record<ChannelKind, readonly string[]>;

/** Turns complete settings into an edit that also removes the saved ones that they lack. */
export const replaceChannelSettings = <Config extends { kind: ChannelKind }>(config: Config): Config => ({
  ...Object.fromEntries(channelFields[config.kind].map((name) => [name, null])),
  ...config,
});

/** Settings that are encrypted and never shown again. The URL of an incoming webhook or topic is enough to use it. */
export const channelSecretFields = {
  email: ["password"],
  slack: ["url"],
  teams: ["url"],
  pagerduty: ["routingKey"],
  ntfy: ["url", "token"],
  webhook: ["url", "secret"],
  heartbeat: ["url"],
  consul: ["token"],
} as const satisfies Record<ChannelKind, readonly string[]>;

export const pagerdutyUrl = "https://events.pagerduty.com/v2/enqueue";
