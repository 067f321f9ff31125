import { readdir, stat } from "node:fs/promises";
import path from "node:path";
import { isSafetyMark } from "./safety-mark.ts";

/** `name`: the path below the folder that the user has named. */
export type FolderFile = { name: string; file: string; bytes: number; changedMs: number };

/**
 * All files in a folder and its subfolders. Oldest first, so that each archive can be compared with the previous one.
 * What can't be read is listed, too, so that opening it fails with the reason.
 */
export async function listFilesOldestFirst(root: string): Promise<FolderFile[]> {
  const files: FolderFile[] = [];
  /** Links can lead to a folder twice, or in a circle. */
  const visited = new Set<string>();

  async function visit(name: string): Promise<void> {
    const file = path.resolve(root, name);
    const stats = await stat(file, { bigint: true }).catch(() => null);
    const add = () =>
      files.push({
        name: name || path.basename(file),
        file,
        bytes: Number(stats?.size ?? 0),
        changedMs: Number(stats?.mtimeMs ?? 0),
      });
    if (stats === null || stats.isFile()) return void add();
    const inode = `${stats.dev} ${stats.ino}`;
    if (!stats.isDirectory() || visited.has(inode)) return;
    visited.add(inode);
    const names = await readdir(file).catch(() => null);
    // Only root can read this folder of a file system.
    if (names === null) return void (path.basename(file) === "lost+found" || add());
    const siblings = new Set(names);
    for (const childName of names)
      if (!isStoreMetadata(childName, siblings)) await visit(path.join(name, childName));
  }

  await visit("");
  return files.sort((a, b) => a.changedMs - b.changedMs || (a.name < b.name ? -1 : 1));
}

/** Snapkeep's own files in an archive folder: its marker, the contents index next to each archive, and safety marks. */
const isStoreMetadata = (name: string, siblings: ReadonlySet<string>): boolean =>
  name === ".snapkeep-archives" ||
  isSafetyMark(name) ||
  (name.endsWith(".contents") && siblings.has(name.replace(/\.contents$/, ".snap")));
