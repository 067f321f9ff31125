import { execFileSync } from "node:child_process";
import { chmodSync, closeSync, constants, openSync, rmSync } from "node:fs";
import path from "node:path";
import { AppError } from "#core/kernel/errors.ts";

const nobody = 65_534;

/** Creates a pipe, so that opening it blocks a thread. @returns a function that releases them all, and removes it. */
export function blockAt(pipe: string): () => void {
  execFileSync("mkfifo", [pipe]);
  return () => {
    const handle = openSync(pipe, constants.O_RDWR);
    rmSync(pipe);
    closeSync(handle);
  };
}

/** The variable for a process in which `hangBelow` has an effect. */
export const withHangingFolders = {
  NODE_OPTIONS: `--import=${new URL("./hanging-folders.ts", import.meta.url).href}`,
};

/** Everything below this folder stops responding. @returns a function that ends it. */
export const hangBelow = (folder: string): (() => void) => blockAt(path.join(folder, ".hang"));

/** The failure of a folder that has hung for a minute, for tables that can't wait that long. */
export const noResponse = (): Promise<never> =>
  Promise.reject(new AppError("storage_failed", "It doesn't respond.", { reason: "no_response" }));

/**
 * Runs the work while a folder has this mode. Root can read everything, so it becomes another user meanwhile.
 * @param top the test's temporary folder, which that user gets.
 */
export async function whileUnreadable<T>(
  { top, folder, mode = 0o000 }: { top: string; folder: string; mode?: number | undefined },
  work: () => Promise<T>,
): Promise<T> {
  const isRoot = process.geteuid?.() === 0;
  if (isRoot) execFileSync("chown", ["-R", String(nobody), top]);
  chmodSync(folder, mode);
  if (isRoot) process.seteuid?.(nobody);
  try {
    return await work();
  } finally {
    if (isRoot) process.seteuid?.(0);
    chmodSync(folder, 0o700);
  }
}
