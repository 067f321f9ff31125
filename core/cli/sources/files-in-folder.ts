import { readdir, stat } from "node:fs/promises";
import path from "node:path";

/** `name`: the path below the folder that the user has named. */
export type FolderFile = { name: string; file: string; bytes: number; changedMs: number };

/**
 * All files in a folder and its subfolders. Oldest first, so that each archive can be compared with the previous one.
 * What can't be read is listed, too, so that opening it fails with the reason.
 */
export async function filesInFolder(root: string): Promise<FolderFile[]> {
  const files: FolderFile[] = [];
  /** Links can lead to a folder twice, or in a circle. */
  const visited = new Set<string>();

  async function visit(name: string): Promise<void> {
    const file = path.resolve(root, name);
    const facts = await stat(file, { bigint: true }).catch(() => null);
    const add = () =>
      files.push({
        name: name || path.basename(file),
        file,
        bytes: Number(facts?.size ?? 0),
        changedMs: Number(facts?.mtimeMs ?? 0),
      });
    if (facts === null || facts.isFile()) return void add();
    const inode = `${facts.dev} ${facts.ino}`;
    if (!facts.isDirectory() || visited.has(inode)) return;
    visited.add(inode);
    const names = await readdir(file).catch(() => null);
    // Only root can read this folder of a file system.
    if (names === null) return void (path.basename(file) === "lost+found" || add());
    const all = new Set(names);
    for (const inner of names) if (!isOfStore(inner, all)) await visit(path.join(name, inner));
  }

  await visit("");
  return files.sort((a, b) => a.changedMs - b.changedMs || (a.name < b.name ? -1 : 1));
}

/** Other files in an archive folder. */
const isOfStore = (name: string, all: ReadonlySet<string>): boolean =>
  name === ".snapkeep-archives" ||
  (name.endsWith(".contents") && all.has(name.replace(/\.contents$/, ".snap")));
