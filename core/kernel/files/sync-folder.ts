import { closeSync, fsyncSync, openSync } from "node:fs";
import { open } from "node:fs/promises";
import { defer } from "../disposal.ts";

/**
 * Flushes a folder's entries to disk. Otherwise, a power cut could undo a new, renamed or removed file name.
 */
export async function syncFolder(folder: string): Promise<void> {
  await using handle = await open(folder, "r");
  await handle.sync();
}

/** Writes a file or a folder to the disk, for code that can't await. */
export function flushToDiskSync(fileOrFolder: string): void {
  const handle = openSync(fileOrFolder, "r");
  using _handle = defer(() => closeSync(handle));
  fsyncSync(handle);
}
