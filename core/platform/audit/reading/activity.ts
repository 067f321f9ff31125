import { toScopeKey } from "#core/kernel/operations/scope.ts";
import type { ActivityEvent, AuditEntry } from "../contract.ts";
import type { AuditService } from "../service.ts";
import { activityMax } from "./reads.ts";

/**
 * Old versions logged a rollback as another restore of the same snapshot. Entries are never changed, so readers get the
 * snapshot that was really restored.
 */
export type Rollbacks = {
  /** By correlation ID: the snapshot restored by a rollback. */
  findRollbackSnapshotIds: (correlationIds: readonly string[]) => Promise<Map<string, string>>;
  /** The correlation IDs of the rollbacks that restored this snapshot. */
  listRollbackCorrelationIds: (snapshotId: string) => Promise<string[]>;
};

type Event = AuditEntry & Pick<ActivityEvent, "reallyOf">;

/** The events of a snapshot, including the rollbacks to it. */
export async function readSnapshotActivity(
  audit: Pick<AuditService, "readActivity" | "listCorrelated">,
  rollbacks: Rollbacks,
  id: string,
): Promise<{ events: Event[]; more: boolean }> {
  const { events, more } = await audit.readActivity(id);
  const restoredBy = await rollbacks.findRollbackSnapshotIds(getRestoreCorrelationIds(events));
  const listedCorrelationIds = new Set(events.map(({ correlationId }) => correlationId));
  const unlistedRollbackIds = (await rollbacks.listRollbackCorrelationIds(id)).filter(
    (rollbackId) => !listedCorrelationIds.has(rollbackId),
  );
  const filedElsewhere = (await audit.listCorrelated(unlistedRollbackIds)).filter(
    ({ action, outcome }) => action === "restore.run" && outcome !== "intent",
  );
  const combinedEvents = [...events.filter(isFirstAmongScopeDuplicates), ...filedElsewhere].map((event) => ({
    ...event,
    reallyOf: findOtherRestoredSnapshot(id, restoredBy, event),
  }));
  combinedEvents.sort((a, b) => b.at.localeCompare(a.at) || b.entry - a.entry);
  return { events: combinedEvents.slice(0, activityMax), more: more || combinedEvents.length > activityMax };
}

/** The affected snapshot, if the entry names another one. */
export async function findActuallyRestoredSnapshot(
  rollbacks: Rollbacks,
  entry: AuditEntry,
): Promise<string | null> {
  return findOtherRestoredSnapshot(
    entry.snapshotId,
    await rollbacks.findRollbackSnapshotIds(getRestoreCorrelationIds([entry])),
    entry,
  );
}

/** An access to the secrets of two datacenters has an entry for each. */
const isFirstAmongScopeDuplicates = (event: AuditEntry, _: number, events: readonly AuditEntry[]): boolean =>
  !events.some(
    (other) =>
      other.entry < event.entry &&
      other.correlationId === event.correlationId &&
      other.action === event.action &&
      other.at === event.at &&
      toScopeKey(other) !== toScopeKey(event),
  );

const getRestoreCorrelationIds = (entries: readonly AuditEntry[]): string[] =>
  entries.filter(({ action }) => action === "restore.run").map(({ correlationId }) => correlationId);

function findOtherRestoredSnapshot(
  id: string | null,
  restoredBy: ReadonlyMap<string, string>,
  { correlationId }: AuditEntry,
) {
  const restored = restoredBy.get(correlationId) ?? null;
  return restored === id ? null : restored;
}
