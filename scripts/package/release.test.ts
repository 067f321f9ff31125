import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { expect, it } from "vitest";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import type { LockFile } from "../lib/install/lock-file.ts";
import { toRepoPath } from "../lib/paths.ts";
import { driverFolder } from "./driver.mjs";

const semver = createRequire(import.meta.url)("next/dist/compiled/semver");
const read = (file: string) => readFileSync(toRepoPath(file), "utf8");
const lock: LockFile = JSON.parse(read("package-lock.json"));
const { version, engines, files } = JSON.parse(read("package.json"));

it("the samples, the manual and the changelog have the version of the package", () => {
  const pages = ["README.md", "docs/install.md"];
  const samples = ["deploy/helm/Chart.yaml", "deploy/helm/values.yaml", "deploy/nomad/snapkeep.nomad.hcl"];
  for (const file of [...pages, ...samples]) {
    const named = [...read(file).matchAll(/(?:snapkeep[-:]|[vV]ersion: )(\d+\.\d+\.\d+)/g)].map(
      ([, one]) => one,
    );
    expect([file, ...new Set(named)]).toEqual([file, version]);
  }
  expect(read("CHANGELOG.md")).toContain(`\n## ${version}\n`);
});

it("all dependencies support the oldest Node that engines allows", () => {
  const oldest = semver.minVersion(engines.node);
  const unsupported = Object.entries(lock.packages).filter(
    ([, entry]) => !entry.optional && !semver.satisfies(oldest, entry.engines?.node ?? "*"),
  );
  expect(unsupported.map(([folder]) => folder)).toEqual([]);
  expect(read("scripts/lib/require-node.mjs")).toContain(`< ${oldest.major})`);
});

// File locks belong to the process, so two copies of SQLite in it would release each other's locks.
it("no dependency gets an SQLite driver of its own", () => {
  const folders = Object.keys(lock.packages);
  expect(folders.filter((folder) => folder.endsWith(driverFolder))).toEqual([driverFolder]);
});

it("the package takes in no .env file and no earlier package", () => {
  const wanted = ["deploy/container/compose.yaml", "deploy/systemd/snapkeep.env", "package.json"];
  const unwanted = ["deploy/container/.env", "docs/.env.local", "deploy/container/snapkeep-1.0.0.tgz"];
  const cwd = folderWith({
    ...Object.fromEntries([...wanted, ...unwanted].map((name) => [name, ""])),
    "package.json": JSON.stringify({ name: "snapkeep", version, files }),
  });
  const output = execFileSync("npm", ["pack", "--dry-run", "--offline", "--json"], { cwd, encoding: "utf8" });
  const [packed] = Object.values<{ files: { path: string }[] }>(JSON.parse(output));
  expect(packed?.files.map(({ path }) => path).sort()).toEqual(wanted);
});
