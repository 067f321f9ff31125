import { lstat, mkdtemp, rename } from "node:fs/promises";
import path from "node:path";
import { nullIfMissing } from "#core/kernel/files/missing-file.ts";
import { inheritFolderOwner, makePrivateFolder } from "#core/kernel/files/owner.ts";
import { syncFolder } from "#core/kernel/files/sync-folder.ts";

/** A `replaced-…` folder, and the files that a restore has moved into it. */
export type ReplacedFiles = { folder: string; names: string[] };

/**
 * Moves those of the files that exist into a new `replaced-…` folder in the data folder. Files are only renamed, never
 * copied and deleted, so those on another disk get such a folder beside them.
 */
export async function moveAside(
  dataFolder: string,
  files: readonly { name: string; file: string }[],
): Promise<ReplacedFiles[]> {
  const time = new Date().toISOString().replace(/[-:]|\.\d+/g, "");
  const replacedByParent = new Map<string, ReplacedFiles>();

  async function move(file: string, parent: string, name: string): Promise<void> {
    const replaced = replacedByParent.get(parent) ?? {
      folder: await createReplacedFolder(parent, time),
      names: [],
    };
    replacedByParent.set(parent, replaced);
    const target = path.join(replaced.folder, name);
    await makePrivateFolder(path.dirname(target));
    await rename(file, target);
    replaced.names.push(name);
    for (const folder of new Set([path.dirname(target), replaced.folder, parent, path.dirname(file)]))
      await syncFolder(folder);
  }

  for (const { name, file } of files) {
    if ((await lstat(file).catch(nullIfMissing)) === null) continue;
    await move(file, dataFolder, name).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== "EXDEV") throw error;
      return move(file, path.dirname(file), path.basename(file));
    });
  }
  return [...replacedByParent.values()].filter(({ names }) => names.length > 0);
}

/** The random ending keeps two restores apart, whatever the clock says. */
async function createReplacedFolder(parent: string, time: string): Promise<string> {
  const folder = await mkdtemp(path.join(parent, `replaced-${time}-`));
  inheritFolderOwner(folder);
  return folder;
}
