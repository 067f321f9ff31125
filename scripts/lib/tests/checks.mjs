import { pathOfProgram } from "../../../testing/programs/find-program.mjs";
import { ensureBuilt } from "../../build.mjs";
import { addFallbacks } from "../../package/fallback-drivers.mjs";
import { ensurePackages } from "../install/bootstrap.mjs";
import { codeFolders, repoRoot, toRepoPath } from "../paths.mjs";
import { runCheckCommands } from "./check-commands.mjs";
import { createPassedResult } from "./test-reports.mjs";
import { runBrowserTests, runVitest } from "./test-steps.mjs";

const getToolPath = (...parts) => toRepoPath("node_modules", ...parts);

/** A check of the sources, which counts as one test. */
function defineSourceCheck(id, name, commands, after = []) {
  const run = (_, { environment }, step) =>
    runCheckCommands(name, commands, {
      env: environment,
      onLine: (line) => line.trim() !== "" && step.detail(line),
    });
  return { id, name, after, run };
}

/** @param {string[]} projects of vitest.config.ts */
const createVitestRun =
  (...projects) =>
  (name, context, step) =>
    runVitest(name, projects, context, step);
const checkMigrations = (database) => [[toRepoPath("scripts/migration.mjs"), "--check", database]];
/** `S3_TEST_ENDPOINT` names a server that runs already. */
const s3 = process.env.S3_TEST_ENDPOINT ? [] : ["s3"];

const biome = [
  getToolPath("@biomejs/biome/bin/biome"),
  "ci",
  "--colors=off",
  "--diagnostic-level=error",
  ".",
];
/**
 * The native compiler reports the same errors with a sixth of the work, especially with a single thread on two cores.
 */
const tsc = [getToolPath("typescript-native/bin/tsc"), "--noEmit", "--singleThreaded"];
/** knip exits right after its busiest work, and Node can deadlock if V8 is still optimizing in the background then. */
const knip = ["--no-concurrent-recompilation", getToolPath("knip/bin/knip.js"), "--no-progress"];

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
      return createPassedResult();
    },
  },
  {
    id: "drivers",
    name: "drivers for the package",
    after: ["packages"],
    run: async () => {
      await addFallbacks(repoRoot);
      return createPassedResult();
    },
  },
  {
    id: "quick",
    name: "guards and main job",
    after: ["packages"],
    programs: ["consul"],
    hasFiles: true,
    run: createVitestRun("quick"),
  },
  { id: "unit", name: "unit", after: ["packages"], hasFiles: true, run: createVitestRun("unit") },
  // tsc needs the generated types of the routes.
  defineSourceCheck("types", "types", [
    [getToolPath("next/dist/bin/next"), "typegen"],
    tsc,
    [...tsc, "--project", "scripts"],
  ]),
  defineSourceCheck("lint", "format and lint", [biome]),
  defineSourceCheck("architecture", "architecture", [
    [toRepoPath("scripts/architecture.mjs"), ...codeFolders],
  ]),
  {
    id: "wording",
    name: "plain words",
    after: ["packages"],
    // Loaded later, because it needs TypeScript, which a new clone doesn't have yet.
    run: async (name) => (await import("../checks/plain-words.mjs")).checkWording(name),
  },
  defineSourceCheck("dead-code", "dead code", [knip]),
  defineSourceCheck("migrations", "SQLite migrations", checkMigrations("sqlite"), ["packages"]),
  {
    ...defineSourceCheck("postgresql-migrations", "PostgreSQL migrations", checkMigrations("postgresql"), [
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
      return createPassedResult();
    },
  },
  {
    id: "integration",
    name: "integration",
    after: ["drivers", "build"],
    programs: ["consul", "postgresql", ...s3, "azurite", "age", "promtool", "systemd", "node"],
    hasFiles: true,
    run: createVitestRun("integration", "quick", "built"),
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
    run: createVitestRun("postgresql"),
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
    run: createVitestRun("long", "long-postgresql"),
  },
  {
    id: "long-e2e",
    name: "long browser tests",
    after: ["drivers"],
    programs: ["consul", "chromium"],
    run: (name, context, step) => runBrowserTests(name, { ...context, filters: ["--grep=@long"] }, step),
  },
];
