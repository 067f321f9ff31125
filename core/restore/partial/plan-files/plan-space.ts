import { stat } from "node:fs/promises";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { readFreeArchiveBytes } from "#core/engine/storage/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { PartialRestoreRecord, PartialRestoreStore } from "../store.ts";
import type { AssertFits, PartialRestoreFiles } from "./files.ts";

type PlanSpaceDeps = {
  /** The folder for plans. */
  folder: string;
  archivesFolder: string;
  snapshots: Pick<SnapshotService, "readNextArchivesBytes">;
};

/** A caller's unused plans can take less than this from the disk's reserve, so that a full disk doesn't stop a rollback. */
export const smallPlanBytes = 1024 * 1024;

/** Keeps the files of one new plan out of the disk's reserve, and out of the space that the next snapshots need. */
export function createPlanSpaceCheck(deps: PlanSpaceDeps, unusedPlansBytes: number): AssertFits {
  let planBytes = unusedPlansBytes;
  return async (bytes) => {
    planBytes += bytes;
    if (planBytes < smallPlanBytes || bytes <= (await readFreePlanBytes(deps))) return;
    throw new AppError(
      "storage_full",
      "Snapkeep's disk is too full for 1 MB or more of your unused plans. Free up space, or select less.",
    );
  };
}

/** The size of the other plans that the caller of this one hasn't applied, and that haven't expired. */
export async function readUnusedPlansBytes(
  { store, files }: { store: PartialRestoreStore; files: PartialRestoreFiles },
  plan: PartialRestoreRecord,
): Promise<number> {
  let bytes = 0;
  for (const { id } of await store.listUnusedOfCaller(plan))
    bytes += (await files.readFileSize(id, "plan")) + (await files.readFileSize(id, "items"));
  return bytes;
}

async function readFreePlanBytes({ folder, archivesFolder, snapshots }: PlanSpaceDeps): Promise<number> {
  const [plans, archives] = await Promise.all([stat(folder), stat(archivesFolder).catch(() => null)]);
  const archiveBytes = plans.dev === archives?.dev ? await snapshots.readNextArchivesBytes() : 0;
  return (await readFreeArchiveBytes(folder)) - archiveBytes;
}
