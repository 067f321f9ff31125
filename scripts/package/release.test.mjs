import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { currentCommit } from "../lib/commit.mjs";
import { inRepo } from "../lib/paths.mjs";

const semver = createRequire(import.meta.url)("next/dist/compiled/semver");
const read = (file) => readFileSync(inRepo(file), "utf8");
const { version, engines } = JSON.parse(read("package.json"));

it("the samples, the manual and the changelog have the version of the package", () => {
  const files = ["README.md", "docs/install.md", "deploy/helm/Chart.yaml", "deploy/helm/values.yaml"];
  for (const file of [...files, "deploy/nomad/snapkeep.nomad.hcl"]) {
    const named = [...read(file).matchAll(/(?:snapkeep[-:]|[vV]ersion: )(\d+\.\d+\.\d+)/g)].map(
      ([, one]) => one,
    );
    expect([file, ...new Set(named)]).toEqual([file, version]);
  }
  expect(read("CHANGELOG.md")).toContain(`\n## ${version}\n`);
});

it("engines has exactly the versions of Node that all dependencies support", () => {
  // Only tools load these: Prisma's development server, and the check of the layers.
  const notInPackage = ["node_modules/@prisma/streams-local", "node_modules/watskeburt"];
  const ranges = Object.entries(JSON.parse(read("package-lock.json")).packages)
    .filter(([name, { optional }]) => name !== "" && !optional && !notInPackage.includes(name))
    .flatMap(([, entry]) => entry.engines?.node ?? []);
  const nodes = Array.from({ length: 12 * 25 }, (_, n) => `${18 + Math.floor(n / 25)}.${n % 25}.0`);
  const parsed = [...new Set(ranges)].map((range) => new semver.Range(range));
  const supported = nodes.filter((node) => parsed.every((range) => range.test(node)));
  expect(nodes.filter((node) => semver.satisfies(node, engines.node))).toEqual(supported);
});

it("a build names the commit of a clone or a source archive, and never that of a repository around it", () => {
  const clone = mkdtempSync(path.join(tmpdir(), "snapkeep-commit-"));
  onTestFinished(() => rmSync(clone, { recursive: true }));
  const author = ["-c", "user.name=test", "-c", "user.email=test@example.com"];
  const git = (...args) => execFileSync("git", [...author, ...args], { cwd: clone });
  const marker = "scripts/package/archived-commit";
  mkdirSync(path.join(clone, "scripts/package"), { recursive: true });
  cpSync(inRepo(".gitattributes"), path.join(clone, ".gitattributes"));
  writeFileSync(path.join(clone, marker), "$Format:%H$\n");
  git("init", "--quiet");
  git("add", ".");
  git("commit", "--quiet", "--message", "first");
  const commit = git("rev-parse", "HEAD").toString().slice(0, 12);
  expect(currentCommit(clone)).toBe(commit);

  const [archive, copy] = [path.join(clone, "archive"), path.join(clone, "copy")];
  mkdirSync(archive);
  execFileSync("tar", ["-x", "-C", archive], { input: git("archive", "HEAD") });
  cpSync(path.join(clone, marker), path.join(copy, marker));
  expect([clone, archive, copy].map((root) => currentCommit(root))).toEqual([
    `${commit}.dirty`,
    commit,
    null,
  ]);
});
