import { type ChannelConfig, channelSecretFields } from "#core/monitoring/channels/contract.ts";
import type { ChannelRecord } from "./store.ts";
import { formatChannelTarget } from "./views.ts";

/** The fields of a channel that the audit log shows. */
export const channelAuditFields = [
  "name",
  "kind",
  "sendsTo",
  "config",
  "clusterId",
  "datacenter",
  "leastSeverity",
  "onlyJson",
  "foldersJson",
  "repeatHours",
  "enabled",
];

/** The log has more readers than the form. Any URL can contain a key, and some mail services use one as the username. */
const alwaysSecret = ["url", "username"];

/** A channel for the audit log. @param config null: the key of its settings is lost. */
export function toAuditedChannel(record: ChannelRecord, config: ChannelConfig | null) {
  if (config === null) return record;
  const { kind, ...settings } = config;
  const hidden = [...channelSecretFields[kind], ...alwaysSecret];
  const pickSettings = (isSecret: boolean) =>
    Object.fromEntries(Object.entries(settings).filter(([name]) => hidden.includes(name) === isSecret));
  return {
    ...record,
    sendsTo: formatChannelTarget(config),
    config: pickSettings(false),
    secrets: pickSettings(true),
  };
}
