import { newDeliveryId } from "#core/kernel/ids.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import type { DatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";
import { buildManualTopicHref } from "#core/kernel/text/manual-links.ts";
import type { ChannelMessage } from "#core/monitoring/channels/index.ts";
import { buildDatacenterHref } from "#core/platform/clusters/names.ts";
import { alertAction, findCommonScope, formatLabelledTitle } from "../contract.ts";
import type { AlertRecord } from "../store.ts";

export const storedAlertAction = defineStoredJson("the action of an alert", alertAction);

/** @param alertsUrl the page with all alerts. */
export function buildAlertMessage(
  kind: ChannelMessage["kind"],
  alerts: readonly AlertRecord[],
  alertsUrl: string,
  formatLabel: DatacenterLabeler,
): ChannelMessage {
  return {
    id: newDeliveryId(),
    kind,
    link: buildMessageLink(alerts, alertsUrl),
    alarms: alerts.map((alert) => ({
      key: alert.key,
      condition: alert.condition,
      severity: alert.severity,
      title: formatLabelledTitle(alert, formatLabel),
      detail: alert.detail,
      ...(alert.reasons ? { reasons: alert.reasons } : {}),
      since: alert.since.toISOString(),
      link: buildMessageLink([alert], alertsUrl),
      ...(kind === "resolved"
        ? {}
        : { manual: new URL(buildManualTopicHref("alert", alert.condition), alertsUrl).href }),
    })),
  };
}

/** The page that helps with all these alerts: that of their action, otherwise that of their datacenter. */
function buildMessageLink(alerts: readonly AlertRecord[], alertsUrl: string): string {
  const [href = null, ...others] = new Set(alerts.map(parseActionHref));
  const { clusterId, datacenter } = findCommonScope(alerts);
  const page =
    clusterId === null || datacenter === null ? alertsUrl : buildDatacenterHref({ clusterId, datacenter });
  const url = new URL(href === null || others.length > 0 ? page : href, alertsUrl);
  // Snapkeep can't check who reads a channel, so no message names a folder of keys.
  url.searchParams.delete("prefix");
  return url.href;
}

function parseActionHref({ actionJson }: AlertRecord): string | null {
  const action = storedAlertAction.readOr(actionJson, null);
  return action?.kind === "link" ? action.href : null;
}
