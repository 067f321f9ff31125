import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { expect, it } from "vitest";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { toRepoPath } from "../lib/paths.mjs";
import { chooserFolder, fallbackFolder, portableFolder } from "./driver.mjs";

const semver = createRequire(import.meta.url)("next/dist/compiled/semver");
const read = (file) => readFileSync(toRepoPath(file), "utf8");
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

it("engines has exactly the versions of Node that all dependencies support", () => {
  // Only tools load these: Prisma's development server, and the check of the layers.
  const notInPackage = ["node_modules/@prisma/streams-local", "node_modules/watskeburt"];
  // An older Node gets the fallback instead of the portable SQLite driver.
  const exceptions = [...notInPackage, portableFolder];
  const ranges = Object.entries(JSON.parse(read("package-lock.json")).packages)
    .filter(([name, { optional }]) => name !== "" && !optional && !exceptions.includes(name))
    .flatMap(([, entry]) => entry.engines?.node ?? []);
  const nodes = Array.from({ length: 12 * 25 }, (_, n) => `${18 + Math.floor(n / 25)}.${n % 25}.0`);
  const parsed = [...new Set(ranges)].map((range) => new semver.Range(range));
  const supported = nodes.filter((node) => parsed.every((range) => range.test(node)));
  expect(nodes.filter((node) => semver.satisfies(node, engines.node))).toEqual(supported);
});

it("no dependency gets an SQLite driver of its own, and npm can't leave one out as optional", () => {
  const drivers = Object.entries(JSON.parse(read("package-lock.json")).packages)
    .filter(([folder]) => folder.includes("node_modules/better-sqlite3") && /sqlite3[^/]*$/.test(folder))
    .map(([folder, { link, dev, optional }]) => ({ folder, link, dev, optional }));
  expect(drivers).toEqual([
    { folder: chooserFolder, link: true },
    { folder: fallbackFolder, dev: true },
    { folder: portableFolder, dev: true },
  ]);
});

it("the package takes in no .env file and no earlier package", () => {
  const wanted = ["deploy/container/compose.yaml", "deploy/systemd/snapkeep.env", "package.json"];
  const unwanted = ["deploy/container/.env", "docs/.env.local", "deploy/container/snapkeep-1.0.0.tgz"];
  const cwd = folderWith({
    ...Object.fromEntries([...wanted, ...unwanted].map((name) => [name, ""])),
    "package.json": JSON.stringify({ name: "snapkeep", version, files }),
  });
  const output = execFileSync("npm", ["pack", "--dry-run", "--offline", "--json"], { cwd, encoding: "utf8" });
  const [packed] = Object.values(JSON.parse(output));
  expect(packed.files.map(({ path }) => path).sort()).toEqual(wanted);
});
