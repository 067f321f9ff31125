import { statfs } from "node:fs/promises";

/**
 * Blocks are counted in `frsize`. `bsize` is usually the same, but 256 times
 * as large in a shared folder of Docker Desktop.
 */
export function toDiskSize(stats: { bavail: number; blocks: number; bsize: number; frsize?: number }) {
  const blockBytes = stats.frsize || stats.bsize;
  return { freeBytes: stats.bavail * blockBytes, diskBytes: stats.blocks * blockBytes };
}

/** The size of the disk that a folder is on, and the space that a user other than root can still use. */
export const readDiskSize = async (folder: string) => toDiskSize(await statfs(folder));
