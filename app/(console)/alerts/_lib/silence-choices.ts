import { everywhere, type Place } from "#core/kernel/permission.ts";
import { commonPlace } from "#core/notifications/names.ts";

export type NamedPlace = Place & { clusterName: string };
export type AlertRef = NamedPlace & { id: string };

/** What a dialog can silence: open alerts, or all alerts of a place. */
export type SilenceChoice = { label: string; scope: { alerts: string[] } | Place };

/** The datacenter, its cluster and the installation, as far as they apply. */
export function placeChoices({ clusterId, clusterName, datacenter }: NamedPlace) {
  const all = { label: "All alerts, also those about Snapkeep", scope: everywhere };
  if (clusterId === null) return [all];
  const cluster = {
    label: `All alerts of the cluster ${clusterName}`,
    scope: { clusterId, datacenter: null },
  };
  if (datacenter === null) return [cluster];
  return [
    { label: `All alerts of ${datacenter} in ${clusterName}`, scope: { clusterId, datacenter } },
    cluster,
  ];
}

export const placeOfAlerts = (alerts: readonly AlertRef[]): NamedPlace => ({
  ...commonPlace(alerts),
  clusterName: alerts[0]?.clusterName ?? "",
});
