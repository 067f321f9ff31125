import type { TargetPolicy } from "#core/kernel/target-policy.ts";
import type { ChannelConfig } from "./contract.ts";
import { email } from "./email.ts";
import { heartbeat } from "./heartbeat.ts";
import type { Message, Try } from "./message.ts";
import { ntfy } from "./ntfy.ts";
import { pagerduty } from "./pagerduty.ts";
import { slack } from "./slack.ts";
import { teams } from "./teams.ts";
import { webhook } from "./webhook.ts";

export { type AlertText, type Message, titleOf } from "./message.ts";
export { postJson, sendHttp } from "./send-http.ts";
export { smtpHostFault } from "./smtp-socket.ts";

/**
 * Sends a message through one channel.
 * @returns the recipients that were refused although the message was accepted, or null.
 * @throws AppError with the server's own words; `outcome_unknown` if the message may have arrived.
 */
export async function send(
  config: ChannelConfig,
  message: Message,
  targets: TargetPolicy,
  its: Try = { arrived: () => undefined },
): Promise<string | null> {
  if (config.kind === "email") return email(config, message, targets, its);
  await tellByHttp(config, message, targets, its);
  return null;
}

function tellByHttp(
  config: Exclude<ChannelConfig, { kind: "email" }>,
  message: Message,
  targets: TargetPolicy,
  its: Try,
): Promise<void> {
  switch (config.kind) {
    case "slack":
      return slack(config, message, targets, its);
    case "teams":
      return teams(config, message, targets, its);
    case "pagerduty":
      return pagerduty(config, message, targets, its);
    case "ntfy":
      return ntfy(config, message, targets, its);
    case "webhook":
      return webhook(config, message, targets, its);
    case "heartbeat":
      return heartbeat(config, targets);
    case "consul":
      throw new Error("Consul services are updated through the cluster connection");
    default:
      return config satisfies never;
  }
}
