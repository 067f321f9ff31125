import type { VerifyReport } from "#core/engine/archive/index.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { parseRaftServerIds } from "../history/rows.ts";
import type { SnapshotRecord, SnapshotStore } from "../store.ts";

/**
 * Marks a follower's snapshot whose raft index is below that of the previous verified one. The headers don't show this:
 * `X-Consul-LastContact` counts heartbeats, which also reach a follower that is far behind.
 */
export async function markIfBehind(
  store: SnapshotStore,
  row: SnapshotRecord,
  dc: Datacenter,
  { meta }: VerifyReport,
): Promise<SnapshotRecord> {
  if (row.mode !== "stale" || meta === null) return row;
  const previousId = (await store.findLatestUnreplaced([dc], row.takenAt)).get(toScopeKey(dc))?.id;
  const previous = previousId === undefined ? null : await store.find(previousId);
  if (previous?.raftIndex == null || meta.index >= previous.raftIndex) return row;
  // A busy follower can report 0 ms, as a leader does. But a leader's index only falls if the servers were replaced.
  const previousIds = parseRaftServerIds(previous.metaJson);
  const isFromLeader =
    row.lastContactMs === 0n &&
    (meta.servers.length === 1 || !meta.servers.some(({ id }) => previousIds.includes(id)));
  return isFromLeader ? row : store.update(row.id, { behindIndex: previous.raftIndex });
}
