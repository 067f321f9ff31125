import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { toRepoPath } from "../paths.ts";
import { readCurrentCommit } from "./commit.ts";

it("a build names the commit of a clone or a source archive, and never that of a repository around it", () => {
  const clone = mkdtempSync(path.join(tmpdir(), "snapkeep-commit-"));
  onTestFinished(() => rmSync(clone, { recursive: true }));
  const author = ["-c", "user.name=test", "-c", "user.email=test@example.com"];
  // The settings of the developer could sign the commit or run hooks.
  const env = { ...process.env, GIT_CONFIG_GLOBAL: "/dev/null", GIT_CONFIG_NOSYSTEM: "1" };
  const git = (...args: string[]) => execFileSync("git", [...author, ...args], { cwd: clone, env });
  const marker = "scripts/package/archived-commit";
  mkdirSync(path.join(clone, "scripts/package"), { recursive: true });
  cpSync(toRepoPath(".gitattributes"), path.join(clone, ".gitattributes"));
  writeFileSync(path.join(clone, marker), "$Format:%H$\n");
  git("init", "--quiet");
  git("add", ".");
  git("commit", "--quiet", "--message", "first");
  const commit = git("rev-parse", "HEAD").toString().slice(0, 12);
  expect(readCurrentCommit(clone)).toBe(commit);

  const [archive, copy] = [path.join(clone, "archive"), path.join(clone, "copy")];
  mkdirSync(archive);
  execFileSync("tar", ["-x", "-C", archive], { input: git("archive", "HEAD") });
  cpSync(path.join(clone, marker), path.join(copy, marker));
  expect([clone, archive, copy].map((root) => readCurrentCommit(root))).toEqual([
    `${commit}.dirty`,
    commit,
    null,
  ]);
});
