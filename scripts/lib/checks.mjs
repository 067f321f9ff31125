import { mkdirSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { nodeFlags } from "../../testing/node-flags.mjs";
import { filesOfPart } from "../../testing/parts.mjs";
import { pathOfProgram } from "../../testing/programs/find-program.mjs";
import { ensureBuilt } from "../build.mjs";
import { addFallbacks } from "../package/fallback-drivers.mjs";
import { ensurePackages } from "./bootstrap.mjs";
import { runCheckCommands } from "./check-commands.mjs";
import { codeFolders, inRepo, repoRoot } from "./paths.mjs";
import { say } from "./say.mjs";
import { failedOnce, judgeRun, passedOnce, readPlaywrightReport, readVitestReport } from "./test-reports.mjs";
import { runTestRunner } from "./test-runner.mjs";
import { playwrightTimes, vitestTimes } from "./test-times.mjs";
import { lastLines } from "./text.mjs";

const tool = (...parts) => inRepo("node_modules", ...parts);
const resultFolder = inRepo("test-results");

function readReport(file) {
  try {
    return JSON.parse(readFileSync(file, "utf8"));
  } catch {
    return null;
  }
}

/** Runs a test runner that leaves a JSON report; failures show at once, and the step says how many files are left. */
async function runTests(name, { file, node, args, env, read, times }, step) {
  mkdirSync(resultFolder, { recursive: true });
  rmSync(file, { force: true });
  const ended = await runTestRunner(args, {
    node,
    env,
    onProgress: (line) => step.detail(line),
    onFailed: (line) => say(`  ${line.trim()}`),
  });
  const report = readReport(file);
  if (report === null || ended.hung !== null) {
    const why = ended.hung ?? `It left no report and ended with code ${ended.code}.`;
    return failedOnce(name, `${why}\n${lastLines(ended.output, 60)}`);
  }
  return { ...judgeRun(name, read(report), ended), times: times(report) };
}

function runVitest(name, projects, { environment, filters, part }, step, node = process.execPath) {
  const file = inRepo("test-results", `${projects[0]}.json`);
  const reporters = [
    "--reporter=verbose",
    "--reporter=./scripts/lib/vitest-progress.mjs",
    "--reporter=json",
    `--outputFile.json=${file}`,
  ];
  return runTests(
    name,
    {
      file,
      node,
      args: [
        ...(node === process.execPath ? nodeFlags : []),
        tool("vitest/vitest.mjs"),
        "run",
        ...projects.map((project) => `--project=${project}`),
        "--allowOnly=false",
        ...reporters,
        ...(part ? [`--shard=${part.index}/${part.count}`] : []),
        ...filters,
      ],
      env: environment,
      read: (report) => readVitestReport(report, repoRoot),
      times: (report) => vitestTimes(report, repoRoot),
    },
    step,
  );
}

/** Playwright's own shards follow the order of the projects, so the first would get all the longest files. */
function browserFilesOf(part) {
  const names = readdirSync(inRepo("e2e"), { recursive: true, encoding: "utf8" });
  const files = names.filter((name) => /\.(?:spec|test)\./.test(name)).map((name) => `e2e/${name}`);
  return filesOfPart(files.sort(), part);
}

async function runBrowserTests(name, { environment, filters, part }, step) {
  await ensureBuilt();
  const files = part ? browserFilesOf(part) : filters;
  return runTests(
    name,
    {
      file: inRepo("test-results", "e2e.json"),
      node: process.execPath,
      args: [...nodeFlags, tool("@playwright/test/cli.js"), "test", ...files],
      env: environment,
      read: readPlaywrightReport,
      times: playwrightTimes,
    },
    step,
  );
}

/** A check of the sources, which counts as one test. */
function sourceCheck(id, name, commands, after = []) {
  const run = (_, { environment }, step) =>
    runCheckCommands(name, commands, {
      env: environment,
      onLine: (line) => line.trim() !== "" && step.detail(line),
    });
  return { id, name, after, run };
}

/** @param {string[]} projects of vitest.config.ts */
const vitest =
  (...projects) =>
  (name, context, step) =>
    runVitest(name, projects, context, step);
const checkMigrations = (database) => [[inRepo("scripts/migration.mjs"), "--check", database]];
/** `S3_TEST_ENDPOINT` names a server that runs already. */
const s3 = process.env.S3_TEST_ENDPOINT ? [] : ["s3"];

const biome = [tool("@biomejs/biome/bin/biome"), "ci", "--colors=off", "--diagnostic-level=error", "."];
/**
 * The native compiler reports the same errors with a sixth of the work, especially with a single thread on two cores.
 */
const tsc = [tool("typescript-native/bin/tsc"), "--noEmit", "--singleThreaded"];
/** knip exits right after its busiest work, and Node can deadlock if V8 is still optimizing in the background then. */
const knip = ["--no-concurrent-recompilation", tool("knip/bin/knip.js"), "--no-progress"];

/**
 * All checks of `npm test` in their order: first those that others wait for, and last those that can run at the same
 * time. test-plan.mjs chooses among them. `after`: checks that must end first. `programs`: what it needs of
 * testing/programs/programs.mjs. `hasFiles`: it runs test files, which the parts of a run share.
 * `run(name, { environment, filters, part }, step)` returns a result.
 */
export const checks = [
  {
    id: "packages",
    name: "packages",
    run: async () => {
      await ensurePackages();
      return passedOnce();
    },
  },
  {
    id: "drivers",
    name: "drivers for the package",
    after: ["packages"],
    run: async () => {
      await addFallbacks(repoRoot);
      return passedOnce();
    },
  },
  {
    id: "quick",
    name: "guards and main job",
    after: ["packages"],
    programs: ["consul"],
    hasFiles: true,
    run: vitest("quick"),
  },
  { id: "unit", name: "unit", after: ["packages"], hasFiles: true, run: vitest("unit") },
  // tsc needs the generated types of the routes.
  sourceCheck("types", "types", [
    [tool("next/dist/bin/next"), "typegen"],
    tsc,
    [...tsc, "--project", "scripts"],
  ]),
  sourceCheck("lint", "format and lint", [biome]),
  sourceCheck("architecture", "architecture", [[inRepo("scripts/architecture.mjs"), ...codeFolders]]),
  {
    id: "wording",
    name: "plain words",
    after: ["packages"],
    // Loaded later, because it needs TypeScript, which a new clone doesn't have yet.
    run: async (name) => (await import("./plain-words.mjs")).checkWords(name),
  },
  sourceCheck("dead-code", "dead code", [knip]),
  sourceCheck("migrations", "SQLite migrations", checkMigrations("sqlite"), ["packages"]),
  {
    ...sourceCheck("postgresql-migrations", "PostgreSQL migrations", checkMigrations("postgresql"), [
      "packages",
    ]),
    programs: ["postgresql"],
  },
  {
    id: "build",
    name: "build",
    // Next also generates the types of the routes in the same folder.
    after: ["packages", "drivers", "types"],
    run: async () => {
      await ensureBuilt();
      return passedOnce();
    },
  },
  {
    id: "integration",
    name: "integration",
    after: ["drivers", "build"],
    programs: ["consul", "postgresql", ...s3, "azurite", "age", "promtool", "systemd", "node"],
    hasFiles: true,
    run: vitest("integration", "quick", "built"),
  },
  {
    id: "e2e",
    name: "end to end",
    after: ["drivers", "build"],
    programs: ["consul", "chromium", "nginx", "node", ...s3],
    hasFiles: true,
    run: runBrowserTests,
  },
  {
    id: "postgresql",
    name: "on PostgreSQL",
    after: ["packages"],
    programs: ["consul", "postgresql", ...s3],
    hasFiles: true,
    run: vitest("postgresql"),
  },
  {
    id: "other-driver",
    name: "on the other SQLite driver",
    after: ["drivers"],
    programs: ["consul", "node"],
    hasFiles: true,
    run: async (name, context, step) => {
      await addFallbacks(repoRoot);
      return runVitest(name, ["other-driver"], context, step, await pathOfProgram("node"));
    },
  },
  {
    id: "long",
    name: "long tests",
    after: ["packages"],
    programs: ["consul", "postgresql", ...s3],
    hasFiles: true,
    run: vitest("long", "long-postgresql"),
  },
];
