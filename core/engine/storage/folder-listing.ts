import type { Stats } from "node:fs";
import { lstat, readdir, stat } from "node:fs/promises";
import path from "node:path";
import type { CanSkip, Listed } from "./contract.ts";
import { callsPerFolder, type FolderCalls } from "./folder-calls.ts";

export function ignoreMissingEntry(error: unknown): null {
  if ((error as NodeJS.ErrnoException).code === "ENOENT") return null;
  throw error;
}

export const isDenied = (error: unknown): boolean =>
  ["EACCES", "EPERM"].includes((error as NodeJS.ErrnoException).code ?? "");

/** Follows a link to a file, but not to a folder. null: there is nothing to list. */
async function statEntry(file: string): Promise<Stats | null> {
  const entryStats = await lstat(file).catch(ignoreMissingEntry);
  if (!entryStats?.isSymbolicLink()) return entryStats;
  const target = await stat(file).catch(ignoreMissingEntry);
  return target?.isFile() ? target : null;
}

/**
 * Lists the files below a folder, sorted by name. Throws if a part can't be read, because its contents must not look
 * deleted. Only `canSkip` makes an exception, and never for the root.
 * @param isWanted whether to look at a file or folder.
 */
export async function* listFolder(
  calls: FolderCalls,
  root: string,
  { isWanted, canSkip }: { isWanted: (name: string) => boolean; canSkip: CanSkip },
): AsyncGenerator<Listed> {
  const skipIfDenied = (name: string) => async (error: unknown) => {
    if (isDenied(error) && (await canSkip(name))) return null;
    throw error;
  };
  // With `withFileTypes`, Node would look at all entries at once where a file server doesn't report their types.
  // The dot also needs the permission to enter the folder.
  const readEntries = (folder: string) => calls.run(() => readdir(`${path.join(root, folder)}/.`));
  const readEntryStats = async (name: string) => ({
    name,
    stats: await calls.run(() => statEntry(path.join(root, name))).catch(skipIfDenied(name)),
  });

  async function* walkFiles(entries: string[]): AsyncGenerator<Listed> {
    // Only root can read lost+found, which the root of a file system has.
    const names = entries.filter((name) => name !== "lost+found" && isWanted(name)).sort();
    for (let at = 0; at < names.length; at += callsPerFolder)
      for (const { name, stats } of await Promise.all(
        names.slice(at, at + callsPerFolder).map(readEntryStats),
      )) {
        if (stats?.isFile()) yield { name, bytes: stats.size, changedAt: stats.mtime };
        if (!stats?.isDirectory()) continue;
        const inside = (await readEntries(name).catch(skipIfDenied(name))) ?? [];
        yield* walkFiles(inside.map((entry) => `${name}/${entry}`));
      }
  }

  yield* walkFiles(await readEntries(""));
}
