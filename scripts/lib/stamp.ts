import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";

/**
 * Lists all files below the given files and folders, sorted, except those that `skip(path)` excludes. Missing ones are
 * ignored.
 */
export function listFiles(
  root: string,
  entries: string[],
  skip: (name: string) => boolean = () => false,
): string[] {
  const files: string[] = [];
  const visit = (name: string): void => {
    if (skip(name)) return;
    const stats = statSync(path.join(root, name), { throwIfNoEntry: false });
    if (stats === undefined) return;
    if (!stats.isDirectory()) {
      files.push(name);
      return;
    }
    for (const child of readdirSync(path.join(root, name))) visit(`${name}/${child}`);
  };
  for (const entry of entries) visit(entry);
  return files.sort();
}

/** A hash over names and contents: a checkout, a copy or a touched file must not cause a new build. */
export function hashFiles(root: string, files: string[], extra = ""): string {
  const hash = createHash("sha256").update(extra);
  for (const file of files) {
    const content = readFileSync(path.join(root, file));
    hash.update(`\0${file}\0${content.length}\0`).update(content);
  }
  return hash.digest("hex");
}

export function readStamp(file: string): string | null {
  try {
    return readFileSync(file, "utf8").trim();
  } catch {
    return null;
  }
}

export function writeStamp(file: string, stamp: string): void {
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, `${stamp}\n`);
}

export function removeStamp(file: string): void {
  rmSync(file, { force: true });
}
