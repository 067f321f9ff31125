import { parseChanges } from "#core/platform/audit/index.ts";
import type { EvidenceReport } from "./contract.ts";
import type { DeletionRow, EvidenceStore } from "./store.ts";

type Group = EvidenceReport["manualDeletions"][number];
export type ManualDeletions = ReturnType<typeof createManualDeletions>;

/** A script can delete a snapshot every hour. Beyond this number, snapshots are only counted. */
const namedSnapshotsMax = 500;

/** null: the snapshot is kept at least as long as before. Entries of earlier versions only have their detail. */
function classifyPinChange(
  detail: string | null,
  changes: ReturnType<typeof parseChanges>,
): Group["action"] | null {
  if (changes?.before?.pinned === false) return null;
  if (detail === "unpinned") return "unpin";
  const toEndMs = (until: unknown): number =>
    typeof until === "string" ? Date.parse(until) : Number.POSITIVE_INFINITY;
  return toEndMs(changes?.after?.until) < toEndMs(changes?.before?.until) ? "shorten-pin" : null;
}

/** Collects what users and API tokens have deleted or unpinned, by user, datacenter and day. */
export function createManualDeletions() {
  const groups = new Map<string, Omit<Group, "clusterName"> & { clusterId: string | null }>();
  let namedCount = 0;
  return {
    /** Add the oldest first. Deletions by Snapkeep itself are ignored. */
    add(row: DeletionRow): void {
      const [clusterId, datacenter, byName, id, entry, auditAction, storedAt, changesJson, detail] = row;
      if (storedAt === null) return;
      const changes = parseChanges(changesJson);
      const action = auditAction === "snapshot.delete" ? "delete" : classifyPinChange(detail, changes);
      if (action === null) return;
      const before = changes?.before;
      const at = new Date(storedAt).toISOString();
      const key = JSON.stringify([clusterId, datacenter, byName, action, at.slice(0, 10)]);
      const group = groups.getOrInsertComputed(key, () => ({
        clusterId,
        datacenter,
        byName,
        action,
        at,
        count: 0,
        snapshots: [],
      }));
      group.count += 1;
      if (namedCount === namedSnapshotsMax) return;
      namedCount += 1;
      const takenAt = typeof before?.takenAt === "string" ? before.takenAt : null;
      group.snapshots.push({ id: id ?? "", at, entry, takenAt, copiesIn: [] });
    },

    /** Adds what is known about each snapshot today. */
    async list(
      store: EvidenceStore,
      names: Record<"clusters" | "destinations", ReadonlyMap<string, string>>,
    ): Promise<Group[]> {
      const ids = [...groups.values()].flatMap(({ snapshots }) => snapshots.map(({ id }) => id));
      const { takenTimes, copies } = await store.readSnapshotTraces(ids);
      return [...groups.values()].map(({ clusterId, snapshots, ...group }) => ({
        clusterName: clusterId === null ? null : (names.clusters.get(clusterId) ?? clusterId),
        ...group,
        snapshots: snapshots.map((snapshot) => ({
          ...snapshot,
          takenAt: snapshot.takenAt ?? takenTimes.get(snapshot.id)?.toISOString() ?? null,
          copiesIn: copies
            .filter(({ snapshotId }) => snapshotId === snapshot.id)
            .map(({ destinationId }) => names.destinations.get(destinationId) ?? destinationId),
        })),
      }));
    },
  };
}
