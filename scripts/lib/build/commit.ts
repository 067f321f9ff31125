// The commit that a build names. It isn't a part of the build's stamp: a commit that changes no source causes no build.
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { repoRoot } from "../paths.ts";
import { readStamp } from "../stamp.ts";

const commitChars = 12;
export const dirtyMark = ".dirty";

function runGit(root: string, ...args: string[]): string | null {
  const { status, stdout } = spawnSync("git", ["--no-optional-locks", ...args], {
    cwd: root,
    encoding: "utf8",
  });
  return status === 0 ? stdout.trim() : null;
}

/**
 * A source archive has no `.git`, but `git archive` has written the commit into a file of it (.gitattributes). A
 * repository around such a folder says nothing about Snapkeep.
 *
 * @returns null for sources that were copied without either
 */
export function readCurrentCommit(root = repoRoot): string | null {
  if (!existsSync(path.join(root, ".git"))) {
    const archived = readStamp(path.join(root, "scripts", "package", "archived-commit")) ?? "";
    return /^[0-9a-f]{40,}$/.test(archived) ? archived.slice(0, commitChars) : null;
  }
  const head = runGit(root, "rev-parse", "HEAD");
  if (head === null) return null;
  return `${head.slice(0, commitChars)}${runGit(root, "status", "--porcelain") === "" ? "" : dirtyMark}`;
}

/** The line in a program that core/kernel/release.ts reads. */
export const formatCommitLine = (commit: string | null): string =>
  `globalThis.snapkeepCommit = ${JSON.stringify(commit)};`;

/** Names another commit with the same sources in the programs of a build. */
export function replaceCommit(folder: string, commit: string | null): void {
  for (const name of readdirSync(folder).filter((entry) => entry.endsWith(".mjs"))) {
    const file = path.join(folder, name);
    const program = readFileSync(file, "utf8");
    writeFileSync(file, program.replace(/^globalThis\.snapkeepCommit = .*$/m, formatCommitLine(commit)));
  }
}
