import { statfsSync } from "node:fs";

/**
 * The free space on a folder's disk, by the rule of core/kernel/files/disk-size.ts, which plain Node can't load.
 * @param {string} folder
 */
export function readFreeBytes(folder) {
  /** @type {{ bavail: number, bsize: number, frsize?: number }} */
  const { bavail, bsize, frsize } = statfsSync(folder);
  return bavail * (frsize || bsize);
}
