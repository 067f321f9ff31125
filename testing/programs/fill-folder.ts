// @ts-nocheck
import { mkdir, readdir, rename, rm } from "node:fs/promises";
import path from "node:path";

/**
 * Lets `write` fill a temporary folder, and then moves its entries into `folder`. An interrupted download thus never
 * looks like a program, and the next one removes it.
 *
 * @param {string} folder
 * @param {(partial: string) => Promise<unknown>} write
 */
export async function fillFolder(folder, write) {
  const partial = path.join(folder, ".partial");
  await remove(partial);
  await mkdir(partial, { recursive: true });
  try {
    await write(partial);
    for (const name of await readdir(partial)) {
      await remove(path.join(folder, name));
      await rename(path.join(partial, name), path.join(folder, name));
    }
  } finally {
    await remove(partial);
  }
}

/** @param {string} file */
const remove = (file) => rm(file, { recursive: true, force: true });
