import type { RestoreStore } from "#core/restore/full/index.ts";
import type { PartialRestoreStore } from "#core/restore/partial/index.ts";

type Stores = { restoreStore: RestoreStore; partialRestoreStore: PartialRestoreStore };

/**
 * The datacenters that a full or partial restore is changing, by `toScopeKey`. Retention, schedules and deletion checks
 * wait for them.
 */
export async function findRestoringDatacenters(stores: Stores): Promise<ReadonlySet<string>> {
  return new Set([
    ...(await stores.restoreStore.listBusyDatacenters()),
    ...(await stores.partialRestoreStore.listWritingDatacenters()),
  ]);
}
