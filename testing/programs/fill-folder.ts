import { mkdir, readdir, rename, rm } from "node:fs/promises";
import path from "node:path";

/**
 * Lets `write` fill a temporary folder, and then moves its entries into `folder`. An interrupted download thus never
 * looks like a program, and the next one removes it.
 */
export async function fillFolder(
  folder: string,
  write: (partial: string) => Promise<unknown>,
): Promise<void> {
  const partial = path.join(folder, ".partial");
  await remove(partial);
  await mkdir(partial, { recursive: true });
  await using _partial = { [Symbol.asyncDispose]: () => remove(partial) };
  await write(partial);
  for (const name of await readdir(partial)) {
    await remove(path.join(folder, name));
    await rename(path.join(partial, name), path.join(folder, name));
  }
}

const remove = (file: string): Promise<void> => rm(file, { recursive: true, force: true });
