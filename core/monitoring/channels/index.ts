import type { TargetPolicy } from "#core/kernel/network/target-policy.ts";
import type { ChannelConfig } from "./contract.ts";
import { sendEmail } from "./email.ts";
import { sendHeartbeat } from "./heartbeat.ts";
import type { ChannelMessage, SendAttempt } from "./message.ts";
import { sendToNtfy } from "./ntfy.ts";
import { sendToPagerDuty } from "./pagerduty.ts";
import { sendToSlack } from "./slack.ts";
import { sendToTeams } from "./teams.ts";
import { sendToWebhook } from "./webhook.ts";

export { type AlertText, type ChannelMessage, formatAlertsTitle } from "./message.ts";
export { postJson, sendHttp } from "./send-http.ts";
export { describeSmtpHostFault } from "./smtp-socket.ts";

/**
 * Sends a message through one channel.
 * @returns the recipients that were refused although the message was accepted, or null.
 * @throws AppError with the server's own words; `outcome_unknown` if the message may have arrived.
 */
export async function sendToChannel(
  config: ChannelConfig,
  message: ChannelMessage,
  targets: TargetPolicy,
  attempt: SendAttempt = { arrived: () => undefined },
): Promise<string | null> {
  if (config.kind === "email") return sendEmail(config, message, targets, attempt);
  await sendByHttp(config, message, targets, attempt);
  return null;
}

function sendByHttp(
  config: Exclude<ChannelConfig, { kind: "email" }>,
  message: ChannelMessage,
  targets: TargetPolicy,
  attempt: SendAttempt,
): Promise<void> {
  switch (config.kind) {
    case "slack":
      return sendToSlack(config, message, targets, attempt);
    case "teams":
      return sendToTeams(config, message, targets, attempt);
    case "pagerduty":
      return sendToPagerDuty(config, message, targets, attempt);
    case "ntfy":
      return sendToNtfy(config, message, targets, attempt);
    case "webhook":
      return sendToWebhook(config, message, targets, attempt);
    case "heartbeat":
      return sendHeartbeat(config, targets);
    case "consul":
      throw new Error("Consul services are updated through the cluster connection");
    default:
      return config satisfies never;
  }
}

export { applyChannelConfigEdit } from "./config-edit.ts";
