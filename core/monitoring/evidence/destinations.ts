import { type DestinationRecord, type Drivers, isOnHold } from "#core/backup/destinations/index.ts";
import type { SharedLoss } from "#core/backup/destinations/names.ts";
import { type DriverConfig, formatDestinationLocation } from "#core/engine/storage/contract.ts";
import { sortByName } from "#core/kernel/text/compare-names.ts";
import { parseChanges } from "#core/platform/audit/index.ts";
import type { EvidenceReport } from "./contract.ts";
import { isInScope, type ScopeFilter } from "./slices.ts";
import type { AuditRow, EvidenceStore } from "./store.ts";

export type DestinationSources = {
  store: EvidenceStore;
  drivers: Pick<Drivers, "isEncrypted" | "tryDecryptConfig">;
  detectSharedLoss: (destination: DestinationRecord) => Promise<SharedLoss | null>;
};
type Listed = EvidenceReport["destinations"][number];
type KnownDestination = DestinationRecord & Pick<Listed, "location" | "isOffHost" | "isEncrypted" | "lock">;

/** Today's destinations. Of their settings, only the location that the audit log shows leaves this function. */
export async function readDestinations({ store, drivers, detectSharedLoss }: DestinationSources) {
  const destinations: KnownDestination[] = [];
  for (const record of await store.listDestinations()) {
    const config = drivers.tryDecryptConfig(record);
    destinations.push({
      ...record,
      location: config && formatDestinationLocation(config),
      isOffHost: (await detectSharedLoss(record)) === null,
      isEncrypted: drivers.isEncrypted(record),
      lock: describeLock(config),
    });
  }
  return sortByName(destinations);
}

/** Azure and Google Cloud have locks of their own, which Snapkeep can't see. */
function describeLock(config: DriverConfig | null): Listed["lock"] {
  if (config?.kind === "folder") return { mode: "none", days: null };
  if (config?.kind !== "s3") return { mode: "unknown", days: null };
  const { lockBy, lockDays, lockMode, endpoint } = config;
  if (lockBy === "days" && lockDays === 0)
    return { mode: /\bgoogleapis\.com\b/.test(endpoint) ? "unknown" : "none", days: null };
  return {
    mode: lockMode === "COMPLIANCE" ? "compliance" : "governance",
    days: lockBy === "days" ? lockDays : null,
  };
}

/** How the copies of the report's datacenters are protected today. */
export async function listDestinationProtection(
  store: EvidenceStore,
  destinations: readonly KnownDestination[],
  context: {
    scope: ScopeFilter;
    destinationEntries: readonly AuditRow[];
    clusterNames: ReadonlyMap<string, string>;
    now: Date;
  },
): Promise<Listed[]> {
  const { scope, destinationEntries, clusterNames, now } = context;
  const rows: Listed[] = [];
  for (const destination of destinations) {
    const { id, name, clusterId, datacenter, enabled, location, isOffHost, isEncrypted, lock } = destination;
    if (!isInScope(destination, scope)) continue;
    rows.push({
      name,
      location,
      clusterName: clusterId === null ? null : (clusterNames.get(clusterId) ?? clusterId),
      datacenter,
      state: enabled ? (isOnHold(destination) ? "on-hold" : "enabled") : "disabled",
      stateSince:
        (enabled
          ? isOnHold(destination)
            ? destination.heldSince
            : null
          : findDisabledTime(destinationEntries, id)
        )?.toISOString() ?? null,
      isOffHost,
      isEncrypted,
      lock,
      copies: await store.countGoodCopies(id, scope, now),
    });
  }
  return rows;
}

/** When a destination was last disabled. null: the log doesn't have that entry. */
const findDisabledTime = (entries: readonly AuditRow[], destinationId: string): Date | null =>
  entries.findLast(({ targetId, changesJson }) => {
    const changes = targetId === destinationId ? parseChanges(changesJson) : null;
    return changes?.before?.enabled === true && changes.after?.enabled === false;
  })?.at ?? null;
