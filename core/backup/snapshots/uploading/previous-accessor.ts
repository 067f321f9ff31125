import { type Scope, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { SnapshotStore } from "../store.ts";

/**
 * A restore onto new servers needs the AccessorID of the token that took the snapshot. An archive doesn't name it, so
 * this uses the AccessorID of the datacenter's previous verified snapshot.
 */
export async function findPreviousAccessorId(
  store: SnapshotStore,
  { clusterId, datacenter }: Scope,
  takenAt: Date,
): Promise<string | null> {
  if (clusterId === null || datacenter === null) return null;
  const dc = { clusterId, datacenter };
  const previous = (await store.findLatestUnreplaced([dc], takenAt)).get(toScopeKey(dc));
  return (previous && (await store.find(previous.id))?.tokenAccessorId) ?? null;
}
