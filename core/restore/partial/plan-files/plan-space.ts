import { stat } from "node:fs/promises";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { readFreeArchiveBytes } from "#core/engine/storage/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { AssertFits } from "./files.ts";

export type PlanSpaceDeps = {
  /** The folder for plans. */
  folder: string;
  archivesFolder: string;
  snapshots: Pick<SnapshotService, "readNextArchivesBytes">;
};

/** A smaller plan can use the disk's reserve, so that a full disk doesn't stop a rollback. */
export const smallPlanBytes = 1024 * 1024;

/** Keeps the files of one new plan out of the disk's reserve, and out of the space that the next snapshots need. */
export function createPlanSpaceCheck(deps: PlanSpaceDeps): AssertFits {
  let planBytes = 0;
  return async (bytes) => {
    planBytes += bytes;
    if (planBytes < smallPlanBytes || bytes <= (await readFreePlanBytes(deps))) return;
    throw new AppError({
      code: "storage_full",
      userMessage: "Snapkeep's disk is too full for a plan of 1 MB or more. Free up space, or select less.",
    });
  };
}

async function readFreePlanBytes({ folder, archivesFolder, snapshots }: PlanSpaceDeps): Promise<number> {
  const [plans, archives] = await Promise.all([stat(folder), stat(archivesFolder).catch(() => null)]);
  const archiveBytes = plans.dev === archives?.dev ? await snapshots.readNextArchivesBytes() : 0;
  return (await readFreeArchiveBytes(folder)) - archiveBytes;
}
