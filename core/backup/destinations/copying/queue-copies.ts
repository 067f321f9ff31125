import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { encryptedSuffix } from "#core/engine/storage/index.ts";
import { isRoleValidInScope } from "#core/kernel/operations/permission.ts";
import type { Scope } from "#core/kernel/operations/scope.ts";
import { findFileMark } from "#core/kernel/text/file-mark.ts";
import type { Drivers } from "../drivers.ts";
import { awaitsEncryption } from "../names.ts";
import type { CopyStore, DestinationRecord } from "../store.ts";
import { toWaitingCopyRow } from "./copy-row.ts";
import { buildCopyObjectName } from "./object-name.ts";

export type QueueDeps = {
  store: Pick<CopyStore, "create" | "listSnapshotsToCopy">;
  drivers: Pick<Drivers, "isEncrypted">;
  snapshots: Pick<SnapshotService, "get">;
  wasTakenDuringLoss: (snapshot: Scope & { takenAt: string }) => Promise<boolean>;
};

/** Adds a waiting copy for each of the latest snapshots that a destination should have. */
export async function queueCopies(deps: QueueDeps, destination: DestinationRecord): Promise<void> {
  if (awaitsEncryption(destination)) return;
  await createWaitingCopies(deps, destination, await deps.store.listSnapshotsToCopy(destination));
}

type LatestDeps = QueueDeps & {
  store: Pick<CopyStore, "listOlderSnapshotsAmong">;
  snapshots: Pick<SnapshotService, "listDatacenters" | "findLatestGoodId">;
};

/** Adds a waiting copy for the latest good snapshot of each datacenter, if it is older than the destination. */
export async function queueLatestCopies(deps: LatestDeps, destination: DestinationRecord): Promise<void> {
  const latestIds: string[] = [];
  for (const { clusterId, datacenter } of await deps.snapshots.listDatacenters()) {
    const id = await deps.snapshots.findLatestGoodId(clusterId, datacenter);
    if (id !== null && isRoleValidInScope(destination, { clusterId, datacenter })) latestIds.push(id);
  }
  await createWaitingCopies(
    deps,
    destination,
    await deps.store.listOlderSnapshotsAmong(destination, latestIds),
  );
}

async function createWaitingCopies(
  { store, drivers, snapshots, wasTakenDuringLoss }: QueueDeps,
  destination: DestinationRecord,
  snapshotsToCopy: readonly { id: string }[],
): Promise<void> {
  const suffix = drivers.isEncrypted(destination) ? encryptedSuffix : "";
  async function toRow(snapshot: SnapshotDetail) {
    // The request of an uploaded or imported file has its name.
    const isDuringLoss =
      findFileMark(snapshot.requestLine ?? "") === "loss" || (await wasTakenDuringLoss(snapshot));
    return toWaitingCopyRow(
      destination.id,
      snapshot,
      `${buildCopyObjectName({ ...snapshot, isDuringLoss })}${suffix}`,
    );
  }
  const details = await Array.fromAsync(snapshotsToCopy, ({ id }) => snapshots.get(id));
  const rows = await Promise.all(details.map(toRow));
  if (rows.length > 0) await store.create(rows);
}
