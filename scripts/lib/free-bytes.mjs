import { statfsSync } from "node:fs";

/**
 * The free space on a folder's disk, by the rule of core/kernel/files/disk-size.ts, which the package doesn't have.
 * @param {string} folder
 */
export function readFreeBytes(folder) {
  const { bavail, bsize, frsize } = statfsSync(folder);
  return bavail * (frsize || bsize);
}
