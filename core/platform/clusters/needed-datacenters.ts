import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { SavedDatacenters } from "./saved-datacenters.ts";

/** The backups that depend on a datacenter. */
export type BackupReliance = {
  /** Datacenters with good snapshots. */
  listBackedUp: () => Promise<Datacenter[]>;
  /** Datacenters with schedules; null: all datacenters of a cluster. */
  listScheduled: () => Promise<{ clusterId: string; datacenter: string | null }[]>;
};

export type NeededDatacenters = Awaited<ReturnType<typeof readNeededDatacenters>>;

/**
 * Datacenters that stay listed even if Consul doesn't list them. After a restart, Consul's servers forget a datacenter
 * that is down, but users must learn about the outage.
 */
export async function readNeededDatacenters(
  { listBackedUp, listScheduled }: BackupReliance,
  seen: SavedDatacenters,
) {
  const [datacenters, schedules, removed] = await Promise.all([
    listBackedUp(),
    listScheduled(),
    seen.readRemovedKeys(),
  ]);
  const scheduledDatacenters = schedules
    .map(({ clusterId, datacenter }) => (datacenter === null ? null : { clusterId, datacenter }))
    .filter((dc) => dc !== null);
  const wholeClusters = new Set(
    schedules.filter(({ datacenter }) => datacenter === null).map(({ clusterId }) => clusterId),
  );
  const byKey = new Map(
    [...datacenters.filter((dc) => !removed.has(toScopeKey(dc))), ...scheduledDatacenters].map((dc) => [
      toScopeKey(dc),
      dc,
    ]),
  );
  return {
    removed,
    datacenters: [...byKey.values()],
    hasOwnSchedule: (dc: Datacenter): boolean =>
      scheduledDatacenters.some((plannedDatacenter) => toScopeKey(plannedDatacenter) === toScopeKey(dc)),
    has: (dc: Datacenter): boolean =>
      byKey.has(toScopeKey(dc)) || (wholeClusters.has(dc.clusterId) && !removed.has(toScopeKey(dc))),
  };
}
