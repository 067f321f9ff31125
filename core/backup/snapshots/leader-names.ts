import type { Inspection } from "#core/engine/archive/index.ts";
import type { SnapshotRecord, SnapshotStore } from "./store.ts";

/**
 * Snapshots from version 1.1.0 and before only have the address of their leader. The next snapshot of their datacenter
 * gives them the names of the servers that still exist.
 */
export async function nameEarlierLeaders(
  store: SnapshotStore,
  { clusterId, datacenter, takenAt }: SnapshotRecord,
  servers: Inspection["servers"],
): Promise<void> {
  const previous = await store.previous(clusterId, datacenter, takenAt);
  // The search reads all rows of the datacenter, so it only follows a snapshot without a name.
  if (previous === null || previous.leaderName !== null) return;
  for (const server of servers)
    if (server.node !== null) await store.nameLeader({ clusterId, datacenter }, server);
}
