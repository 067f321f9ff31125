import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { encryptedSuffix } from "#core/engine/storage/index.ts";
import { copyRow } from "./copy-row.ts";
import type { Drivers } from "./drivers.ts";
import { objectNameOf } from "./object-name.ts";
import type { CopyStore, DestinationRecord } from "./store.ts";

export type QueueDeps = {
  store: Pick<CopyStore, "create" | "missing">;
  drivers: Pick<Drivers, "isEncrypted">;
  snapshots: Pick<SnapshotService, "get">;
};

/** Adds a waiting copy for each of the latest snapshots that a destination should have. */
export async function queueCopies(
  { store, drivers, snapshots }: QueueDeps,
  destination: DestinationRecord,
): Promise<void> {
  const rows: Parameters<CopyStore["create"]>[0] = [];
  const suffix = drivers.isEncrypted(destination) ? encryptedSuffix : "";
  for (const { id } of await store.missing(destination)) {
    const snapshot = await snapshots.get(id);
    rows.push(copyRow(destination.id, snapshot, `${objectNameOf(snapshot)}${suffix}`));
  }
  if (rows.length > 0) await store.create(rows);
}
