import type { ConsulClient } from "#core/engine/consul/index.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import {
  type ClusterService,
  type HealthMonitor,
  haveServersChangedSinceCheck,
  OtherServersError,
  readAnsweringServers,
  withAddressCheck,
} from "#core/platform/clusters/index.ts";
import { parseStoredPlanFacts } from "../rows.ts";
import type { PartialRestoreRecord } from "../store.ts";

/** A client whose changes only go to the servers of the plan. @throws AppError `conflict` if others answer now. */
export async function createPlanClient(
  { clusters, health, clock }: { clusters: ClusterService; health: HealthMonitor; clock: Clock },
  row: PartialRestoreRecord,
  { token, isUndo }: { token: string | undefined; isUndo: boolean },
): Promise<ConsulClient> {
  const checked = {
    clusterId: row.clusterId ?? "",
    datacenter: row.datacenter,
    servers: parseStoredPlanFacts(row).servers,
  };
  const client = await clusters.getClient(checked.clusterId);
  async function assertAddress(address?: string): Promise<void> {
    const answering = await readAnsweringServers({ client, datacenter: row.datacenter, token, address });
    if (await haveServersChangedSinceCheck(health, checked, answering))
      throw new OtherServersError(isUndo ? "change the values back manually" : "create a new plan");
  }
  // A record is read before it is written, and another cluster's would be skipped as changed.
  await assertAddress();
  return withAddressCheck(client, clock, assertAddress);
}
