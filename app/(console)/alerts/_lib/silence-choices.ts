import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { everywhere, type Scope } from "#core/kernel/operations/scope.ts";
import { findCommonScope } from "#core/monitoring/alerts/names.ts";

export type NamedScope = Scope & { clusterName: string };
export type AlertRef = NamedScope & { id: string };

/** What a dialog can silence: open alerts, or all alerts of a scope. */
export type SilenceChoice = { label: string; scope: { alerts: string[] } | Scope };

/** The datacenter, its cluster and the installation, as far as they apply. */
export function listSilenceScopeChoices({ clusterId, clusterName, datacenter }: NamedScope) {
  const allAlertsChoice = { label: "All alerts, including those about Snapkeep", scope: everywhere };
  if (clusterId === null) return [allAlertsChoice];
  const cluster = {
    label: `All alerts for cluster ${clusterName}`,
    scope: { clusterId, datacenter: null },
  };
  if (datacenter === null) return [cluster];
  return [
    {
      label: `All alerts for ${formatDatacenterLabel({ clusterId, clusterName, datacenter })}`,
      scope: { clusterId, datacenter },
    },
    cluster,
  ];
}

export const findCommonAlertScope = (alerts: readonly AlertRef[]): NamedScope => ({
  ...findCommonScope(alerts),
  clusterName: alerts[0]?.clusterName ?? "",
});
