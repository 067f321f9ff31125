import { useQuery } from "@tanstack/react-query";
import { apiPath, apiQuery } from "#app/_client/api-query.ts";
import { snapshotDetailQuery } from "#app/_client/snapshot-queries.ts";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { Datacenter } from "#core/kernel/permission.ts";
import type { DatacenterPage } from "#core/monitoring/datacenters/contract.ts";

/** The latest good snapshot of a datacenter. null: it has none. undefined: that is unknown. */
export function useLastGood(dc: Datacenter | null): SnapshotDetail | null | undefined {
  const path = apiPath`/clusters/${dc?.clusterId ?? ""}/datacenters/${dc?.datacenter ?? ""}`;
  const page = useQuery({ ...apiQuery<DatacenterPage>("verdicts", path), enabled: dc !== null });
  const last = page.data?.lastGood;
  const detail = useQuery({ ...snapshotDetailQuery(last?.id ?? ""), enabled: last != null });
  return last && detail.data;
}
