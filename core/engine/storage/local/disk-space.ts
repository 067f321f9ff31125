import { AppError } from "#core/kernel/errors.ts";
import { readDiskSize } from "#core/kernel/files/disk-size.ts";

/**
 * The disk space that archives leave free, so that the database can still be written and users can delete snapshots.
 */
const keptFreeBytesMax = 256 * 1024 * 1024;
const keptFreeShare = 0.05;

/** The disk space that archives can still use. Below zero, other files have used the reserve. */
export async function readFreeArchiveBytes(folder: string): Promise<number> {
  const { freeBytes, diskBytes } = await readDiskSize(folder);
  return freeBytes - Math.min(keptFreeBytesMax, Math.floor(diskBytes * keptFreeShare));
}

/** @throws AppError `storage_full` once only the reserve is left. */
export async function assertArchiveDiskSpace(folder: string): Promise<void> {
  if ((await readFreeArchiveBytes(folder)) <= 0) throw createStorageFullError();
}

export const createStorageFullError = (cause?: unknown): AppError =>
  new AppError(
    "storage_full",
    "The archive disk is full. Nothing was stored. Free up space, then try again.",
    { cause },
  );
