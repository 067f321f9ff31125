import type { SnapshotService } from "#core/snapshots/index.ts";
import type { CopyPlace } from "#core/storage/index.ts";
import type { CopyStore, DestinationRecord } from "./store.ts";

/** The end of names from `objectNameOf`. */
const ownName = /Z-(s-[0-9a-z]{12})\.snap(\.age)?$/;

/** Adds existing copies in a location, so that they are read instead of written again. */
export async function recognizeCopies(
  deps: { store: CopyStore; snapshots: Pick<SnapshotService, "get"> },
  destination: DestinationRecord,
  place: CopyPlace,
): Promise<void> {
  const names = new Map<string, string>();
  for await (const { name } of place.list()) {
    const id = ownName.exec(name)?.[1];
    if (id !== undefined) names.set(id, name);
  }
  const planned = new Set(await deps.store.snapshotsIn(destination.id));
  const rows: Parameters<CopyStore["create"]>[0] = [];
  for (const [snapshotId, objectName] of names) {
    const found = planned.has(snapshotId) ? null : await deps.snapshots.get(snapshotId).catch(() => null);
    if (found === null || found.archiveSha256 === null) continue;
    rows.push({ ...copyRow(destination.id, found), objectName });
  }
  await deps.store.create(rows);
}

type Snapshot = Awaited<ReturnType<SnapshotService["get"]>>;

/** The row of a planned copy. */
export function copyRow(destinationId: string, found: Snapshot) {
  return {
    id: `${destinationId}/${found.id}`,
    destinationId,
    snapshotId: found.id,
    clusterId: found.clusterId,
    clusterName: found.clusterName,
    datacenter: found.datacenter,
    takenAt: new Date(found.takenAt),
    bytes: BigInt(found.archiveBytes ?? 0),
    sha256: found.archiveSha256 ?? "",
    state: "waiting" as const,
    isStale: found.state === "stale",
  };
}
