import { sumBy } from "#core/kernel/collections/sum.ts";
import type { TargetPolicy } from "#core/kernel/network/target-policy.ts";
import { compareBySeverity, type Severity } from "./names.ts";

/** An alert about a datacenter or about Snapkeep itself. */
export type AlertText = {
  /** Identifies a datacenter and a condition. It is the same from the first to the last message. */
  key: string;
  /** What is wrong, by its name in the API. Tests, and messages that older versions stored, have none. */
  condition?: string;
  severity: Severity;
  /** "prod/dc1 has no good snapshot since 14:32" */
  title: string;
  detail: string;
  /** The alert's reasons, to compare it with this message later. No channel sends them. */
  reasons?: string;
  /** ISO 8601 */
  since: string;
  /** The URL of its section in the manual. Resolved alerts, and messages that older versions stored, have none. */
  manual?: string;
  /** The page that helps with it. */
  link?: string;
};

/** A message for one channel. */
export type ChannelMessage = {
  id: string;
  kind: "raised" | "repeated" | "resolved" | "test" | "snapshot" | "restore";
  alarms: readonly AlertText[];
  /** The data about a snapshot. Only webhooks get it. */
  snapshot?: object;
  /** The page that shows the alerts. */
  link: string;
};

/** A single attempt to send a message. */
export type SendAttempt = {
  /** Channels that send alerts one by one call this after each, so that a retry doesn't send it again. */
  arrived: (alert: AlertText) => void;
  /** Aborts a slow attempt. */
  signal?: AbortSignal;
};

/** Sends a message. If it throws, the message is sent again. */
export type ChannelSender<Config> = (
  config: Config & { caFile?: string },
  message: ChannelMessage,
  targets: TargetPolicy,
  attempt: SendAttempt,
) => Promise<void>;

const headlinePrefixes = {
  raised: "",
  repeated: "Reminder: ",
  resolved: "Resolved: ",
  test: "Test: ",
  snapshot: "",
  restore: "",
} as const;
/** An alert can become critical with the same title, and would look like a duplicate. */
const criticalHeadlinePrefixes = {
  ...headlinePrefixes,
  raised: "Critical: ",
  repeated: "Critical (reminder): ",
} as const;
const lineCharsMax = 1_000;

/** "prod/dc1 has no leader (1 of 30 alerts)" */
export function formatAlertsTitle(alerts: readonly Pick<AlertText, "title">[]): string {
  const [first] = alerts;
  if (first === undefined) return "";
  return alerts.length === 1
    ? first.title
    : `${first.title.replace(/\.$/, "")} (1 of ${alerts.length} alerts)`;
}

/** The first line of a message in chat and mail: the title of its worst alert, and the number of the others. */
export function formatMessageHeadline({ kind, alarms: alerts }: ChannelMessage): string {
  if (alerts.length === 0) return "Snapkeep";
  const isCritical = alerts.some(({ severity }) => severity === "critical");
  return truncateMessageLine(
    `${(isCritical ? criticalHeadlinePrefixes : headlinePrefixes)[kind]}${formatAlertsTitle(alerts.toSorted(compareBySeverity))}`,
  );
}

/**
 * The text below the headline: the details of a single alert, or one line per alert with critical ones first. If they
 * don't fit, the last line has the number of the others and a link.
 * @param measureBytes the size of a line.
 */
export function formatMessageLines(
  { alarms: alerts, link }: ChannelMessage,
  bytesMax = Number.POSITIVE_INFINITY,
  measureBytes = (line: string): number => Buffer.byteLength(line) + 1,
): string[] {
  const alertLines = alerts
    .toSorted(compareBySeverity)
    .map(({ title, detail }) => (alerts.length === 1 ? detail : `${title} ${detail}`.trim()))
    .filter((line) => line !== "")
    .map((line) => truncateMessageLine(line));
  const formatMoreLine = (count: number) => `and ${count} more: ${link}`;
  const total = sumBy(alertLines, (line) => measureBytes(line));
  if (total <= bytesMax) return alertLines;
  const fitting: string[] = [];
  let left = bytesMax - measureBytes(formatMoreLine(alertLines.length));
  for (const line of alertLines) {
    left -= measureBytes(line);
    if (left < 0) break;
    fitting.push(line);
  }
  return [...fitting, formatMoreLine(alertLines.length - fitting.length)];
}

/** The section of the manual about the alert in the headline. */
export const findManualLink = ({ alarms: alerts }: ChannelMessage): string | undefined =>
  alerts.toSorted(compareBySeverity)[0]?.manual;

/** The last lines of a message in plain text. */
export function formatLinkLines(message: ChannelMessage): string[] {
  const manual = findManualLink(message);
  return manual === undefined ? [message.link] : [message.link, `Docs: ${manual}`];
}

/** The cut can fall between the two halves of a surrogate pair. */
export const truncateMessageLine = (line: string, charsMax = lineCharsMax): string =>
  line.length <= charsMax ? line : `${line.slice(0, charsMax - 1).replace(/\p{Cs}$/u, "")}…`;
