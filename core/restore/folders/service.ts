import type { Database } from "#core/engine/db/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { createKeptComparisons } from "./log/kept-comparisons.ts";
import { createFolderLogReader, type FolderLogDeps } from "./log/log.ts";
import { createEndedRestoreReader } from "./log/restores.ts";
import { createFolderSnapshots, type FolderSnapshotDeps } from "./snapshots.ts";
import { createFolderStore } from "./store.ts";

export type FolderService = ReturnType<typeof createFolderService>;

/** The log of a folder, and the snapshots that it is reverted to. A revert is a partial restore. */
export function createFolderService(
  deps: Omit<FolderLogDeps & FolderSnapshotDeps, "store" | "keptComparisons"> & { db: Database },
) {
  const store = createFolderStore(deps.db);
  const readLog = createFolderLogReader({ ...deps, store, keptComparisons: createKeptComparisons() });
  return {
    ...createFolderSnapshots({ ...deps, store }),
    readLog,
    createEndedRestoreReader: (dc: Datacenter, teams: { folders: readonly string[]; earliest: Date }) =>
      createEndedRestoreReader({ ...deps, store }, dc, teams),
  };
}
