import { useQuery } from "@tanstack/react-query";
import { alertsQuery } from "#app/_client/shared-data/alert-queries.ts";
import { isRestoreMonitored } from "#app/_client/shared-data/restore-state.ts";
import type { AlertView } from "#core/monitoring/alerts/contract.ts";
import type { RestoreDetail } from "#core/restore/full/contract.ts";

/** The open alert about an outage of a monitored datacenter, as in the overview; null: none. */
export function useOutageAlert(row: RestoreDetail): AlertView | null {
  const isOn = isRestoreMonitored(row);
  const { data } = useQuery({ ...alertsQuery, enabled: isOn });
  if (!isOn || data === undefined) return null;
  const isAboutTarget = ({ endedAt, clusterId, datacenter, condition }: AlertView): boolean =>
    endedAt === null &&
    clusterId === row.clusterId &&
    datacenter === row.datacenter &&
    (condition === "no-leader" || condition === "unreachable");
  return data.alarms.find(isAboutTarget) ?? null;
}
