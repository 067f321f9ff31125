import { mkdir } from "node:fs/promises";
import { AppError } from "#core/kernel/errors.ts";
import { readDiskSize } from "#core/kernel/files/disk-size.ts";

/**
 * The disk space for one restore and one snapshot: Consul's copy of the state, raft's copy, and both again for the
 * snapshot.
 */
const stateSizeFactor = 4;
const neededBytesMin = 64 * 1024 * 1024;

/** @throws AppError `storage_full` if a drill with a state of this size would fill the disk. */
export async function assertDrillDiskSpace(folder: string, stateBytes: number): Promise<void> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const { freeBytes } = await readDiskSize(folder);
  const neededBytes = Math.max(stateBytes * stateSizeFactor, neededBytesMin);
  if (freeBytes >= neededBytes) return;
  throw new AppError(
    "storage_full",
    `Not enough disk space for the drill: it needs up to ${formatMegabytes(neededBytes)} MB, but ${folder} has only ${formatMegabytes(freeBytes)} MB free.`,
  );
}

const formatMegabytes = (bytes: number): string =>
  String(Math.ceil(bytes / 1_000_000)).replace(/\B(?=(\d{3})+$)/g, ",");
