import { cpSync, rmSync, symlinkSync } from "node:fs";
import path from "node:path";
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { pathOfProgram } from "#testing/programs/find-program.mjs";
import { repoRoot, toRepoPath } from "./lib/paths.mjs";
import { run } from "./lib/run.mjs";
import { chooserFolder, fallbackFolder, portableFolder } from "./package/driver.mjs";
import { addFallbacks } from "./package/fallback-drivers.mjs";

const nodes = { older: process.execPath, newer: process.execPath };
/** Prints the drivers whose binary the process has loaded, in any of its threads. */
const printBinaries = `console.log(process.report.getReport().sharedObjects
  .flatMap((file) => /better-sqlite3[^/]*/.exec(file) ?? []).join())`;

beforeAll(async () => {
  nodes[Number(process.versions.napi) >= 10 ? "older" : "newer"] = await pathOfProgram("node");
  await addFallbacks(repoRoot);
}, 900_000);

/** @returns {string} a folder with copies of the chooser and both drivers, which a test can damage */
function copyDrivers() {
  const folder = makeTempFolder("snapkeep-chooser-");
  onTestFinished(() => removeTempFolder(folder));
  const filter = (file) => !/better-sqlite3-\d+\/(?:deps|src|build)$/.test(file);
  for (const name of [chooserFolder, portableFolder, fallbackFolder])
    cpSync(toRepoPath(name), path.join(folder, name), { recursive: true, dereference: true, filter });
  symlinkSync(toRepoPath("node_modules/bindings"), path.join(folder, "node_modules/bindings"));
  return folder;
}

/** Gives every system the portable driver's binary for Windows. @param {string} folder */
function breakPortableDriver(folder) {
  const prebuilds = path.join(folder, portableFolder, "prebuilds");
  for (const system of ["linux", "linuxmusl", "darwin"])
    cpSync(path.join(prebuilds, "win32-x64.node"), path.join(prebuilds, `${system}-${process.arch}.node`));
}

it.each([
  ["older", "better-sqlite3-12"],
  ["newer", "better-sqlite3-13"],
])("on the %s Node, Snapkeep's code, Prisma's adapter and a thread all use %s", async (node, driver) => {
  const program = `
    const { PrismaBetterSqlite3 } = require("@prisma/adapter-better-sqlite3");
    const { Worker } = require("node:worker_threads");
    new (require("better-sqlite3"))(":memory:");
    const inThread = 'new (require("better-sqlite3"))(":memory:");' + ${JSON.stringify(printBinaries)};
    new PrismaBetterSqlite3({ url: ":memory:" }).connect().then(() => new Worker(inThread, { eval: true }));`;
  expect(await run(nodes[node], ["--eval", program])).toMatchObject({ code: 0, output: `${driver}\n` });
});

it("uses the fallback if the portable driver doesn't load", async () => {
  const cwd = copyDrivers();
  breakPortableDriver(cwd);
  const program = `new (require("better-sqlite3"))("file.db").exec("CREATE TABLE t (a)"); ${printBinaries}`;
  expect(await run(nodes.newer, ["--eval", program], { cwd })).toMatchObject({
    code: 0,
    output: "better-sqlite3-12\n",
  });
});

it("a thread that can't load its parent's driver fails instead of loading the other one", async () => {
  const program = `
    require("better-sqlite3");
    require("node:fs").rmSync("${portableFolder}/lib", { recursive: true });
    new (require("node:worker_threads").Worker)('require("better-sqlite3")', { eval: true })
      .on("error", (error) => console.log(error.message));`;
  const { output } = await run(nodes.newer, ["--eval", program], { cwd: copyDrivers() });
  expect(output).toMatch(/^Could not load an SQLite driver.*\n {2}better-sqlite3 13: .*\nThe portable/);
});

it("without a driver that loads, the error has the reason for each, and a way out", async () => {
  const cwd = copyDrivers();
  breakPortableDriver(cwd);
  rmSync(path.join(cwd, fallbackFolder, "lib/binding"), { recursive: true });
  const { code, output } = await run(nodes.newer, ["--eval", 'require("better-sqlite3")'], { cwd });
  expect(code).toBe(1);
  expect(output).toMatch(/better-sqlite3 13: .*prebuilds.*\.node/);
  expect(output).toContain("better-sqlite3 12: Could not locate the bindings file.\n");
  expect(output).toContain("`snapkeep doctor` downloads or compiles a driver");
});
