import type { Inspection } from "#core/engine/archive/index.ts";
import type { SnapshotRecord, SnapshotStore } from "../store.ts";

/**
 * Snapshots from version 1.1.0 and before only have the address of their leader. The next snapshot of their datacenter
 * gives them the names of the servers that still exist. This reads all rows of the datacenter, so only call it after a
 * snapshot without a name.
 */
export async function nameEarlierLeaders(
  store: SnapshotStore,
  { clusterId, datacenter }: SnapshotRecord,
  servers: Inspection["servers"],
): Promise<void> {
  for (const server of servers)
    if (server.node !== null) await store.nameLeader({ clusterId, datacenter }, server);
}
