import { chmod, mkdir, mkdtemp, readdir, rename, rm } from "node:fs/promises";
import path from "node:path";

/**
 * Lets `write` fill a temporary folder, and then moves its entries into `folder`. An interrupted download thus never
 * looks like a program, and two commands can download the same one at once.
 *
 * @param {string} folder
 * @param {(partial: string) => Promise<unknown>} write
 */
export async function fillFolder(folder, write) {
  await mkdir(folder, { recursive: true });
  const partial = await mkdtemp(path.join(folder, ".partial-"));
  try {
    await chmod(partial, 0o755);
    await write(partial);
    for (const entry of await readdir(partial, { withFileTypes: true })) {
      const target = path.join(folder, entry.name);
      // A rename replaces a file, but no folder with contents.
      if (entry.isDirectory()) await rm(target, { recursive: true, force: true });
      await rename(path.join(partial, entry.name), target);
    }
  } finally {
    await rm(partial, { recursive: true, force: true });
  }
}
