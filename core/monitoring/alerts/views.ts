import { toJson } from "#core/engine/db/index.ts";
import { extractBasicAuthHeader } from "#core/kernel/network/basic-auth.ts";
import { type ChannelConfig, channelSecretFields } from "#core/monitoring/channels/contract.ts";
import { formatAlertsTitle } from "#core/monitoring/channels/index.ts";
import { type AlertView, type ChannelView, type DeliveryPage, delivery, toCauseKey } from "./contract.ts";
import { parseChannelFolders } from "./folders/channel-folders.ts";
import { storedAlertAction } from "./notifications/alert-message.ts";
import { parseChosenAlerts } from "./notifications/pending-messages.ts";
import { parseStoredMessage } from "./notifications/resolved-messages.ts";
import type { Silence } from "./silences/silence.ts";
import type { AlertRecord, ChannelRecord, DeliveryRecord } from "./store.ts";

const lostText =
  "damaged, or encrypted with an instance key that is lost. Edit the channel and enter its settings again";

type ChannelFacts = {
  /** null: its settings can't be decrypted. */
  config: ChannelConfig | null;
  /** Why it can't be changed. */
  fixed: string | null;
  last: ChannelView["last"];
};

/** A channel for its page, without secrets. */
export function toChannelView(
  { sealedConfig: _, onlyJson, foldersJson, createdAt: __, ...rest }: ChannelRecord,
  { config, fixed, last }: ChannelFacts,
): ChannelView {
  return {
    ...rest,
    only: parseChosenAlerts(onlyJson),
    folders: parseChannelFolders({ foldersJson }),
    fixed,
    host: config === null ? lostText : formatChannelTarget(config),
    ...toVisibleSettings(config),
    updatedAt: rest.updatedAt.toISOString(),
    last,
  };
}

export function formatChannelTarget(config: ChannelConfig): string {
  if (config.kind === "email") return config.to;
  if (config.kind !== "consul") return new URL(config.url).host;
  return config.address === undefined ? config.service : `${config.service} at ${config.address}`;
}

/** The settings that the form can show, and the names of the secret ones. */
function toVisibleSettings(config: ChannelConfig | null): Pick<ChannelView, "secrets" | "settings"> {
  if (config === null) return { settings: {}, secrets: [] };
  const { kind, ...fields } = config;
  const hasLoginInUrl = "url" in config && extractBasicAuthHeader(new URL(config.url)) !== null;
  const hidden: readonly string[] = [...channelSecretFields[kind], ...(hasLoginInUrl ? ["url"] : [])];
  const filledFields = Object.entries(fields).filter(([, value]) => value !== undefined && value !== "");
  return {
    settings: Object.fromEntries(
      filledFields.filter(([name]) => !hidden.includes(name)).map(([name, value]) => [name, String(value)]),
    ),
    secrets: filledFields.filter(([name]) => hidden.includes(name)).map(([name]) => name),
  };
}

export function toLastDeliveryView(row: DeliveryRecord | null): ChannelView["last"] {
  if (row === null) return null;
  const { at, state, text } = toDeliveryView(row);
  return { at, state, text };
}

/** When a condition was found last, and where. */
export const toLatestAlertView = ({ since, endedAt, clusterName, datacenter }: AlertRecord) => ({
  since: since.toISOString(),
  endedAt: endedAt?.toISOString() ?? null,
  clusterName,
  datacenter,
});

export function toDeliveryView(row: DeliveryRecord): DeliveryPage["rows"][number] {
  const { alarms: alerts = [], arrived = [] } = parseStoredMessage(row) ?? {};
  return toJson(delivery, {
    ...row,
    title: formatAlertsTitle([...arrived, ...alerts]),
  });
}

export function toAlertView(
  { key, toldJson: _, reasons: _reasons, actionJson, ...alert }: AlertRecord,
  notifications: AlertView["told"] = [],
  silence?: Silence,
): AlertView {
  return {
    ...alert,
    cause: toCauseKey(key),
    action: alert.endedAt === null ? storedAlertAction.readOr(actionJson, null) : null,
    since: alert.since.toISOString(),
    endedAt: alert.endedAt?.toISOString() ?? null,
    told: notifications,
    silence:
      silence === undefined
        ? null
        : {
            id: silence.id,
            endsAt: new Date(silence.endsMs).toISOString(),
            reason: silence.reason,
            byName: silence.byName,
          },
  };
}
