// @ts-nocheck
import { ensureBuilt } from "../../build.ts";
import { codeFolders, toRepoPath } from "../paths.ts";
import { runCheckCommands } from "./check-commands.ts";
import { createPassedResult } from "./test-reports.ts";
import { runBrowserTests, runVitest } from "./test-steps.ts";

const getToolPath = (...parts) => toRepoPath("node_modules", ...parts);

/** A check of the sources, which counts as one test. */
function defineSourceCheck(id, name, commands) {
  const run = (_, { environment }, step) =>
    runCheckCommands(name, commands, {
      env: environment,
      onLine: (line) => line.trim() !== "" && step.detail(line),
    });
  return { id, name, run };
}

/** @param {string[]} projects of vitest.config.ts */
const createVitestRun =
  (...projects) =>
  (name, context, step) =>
    runVitest(name, projects, context, step);
const checkMigrations = (database) => [[toRepoPath("scripts/migration.ts"), "--check", database]];
/** `S3_TEST_ENDPOINT` names a server that runs already. */
const s3 = process.env.S3_TEST_ENDPOINT ? [] : ["s3"];

const biome = [
  getToolPath("@biomejs/biome/bin/biome"),
  "ci",
  "--colors=off",
  "--diagnostic-level=error",
  ".",
];
/** On two cores, a single thread needs much less processor time. */
const tsc = [getToolPath("typescript/bin/tsc"), "--noEmit", "--singleThreaded"];
/** knip exits right after its busiest work, and Node can deadlock if V8 is still optimizing in the background then. */
const knip = ["--no-concurrent-recompilation", getToolPath("knip/bin/knip.js"), "--no-progress"];

/**
 * All checks of `npm test` in their order: first those that others wait for, and last those that can run at the same
 * time. test-plan.ts chooses among them. `after`: checks that must end first. `programs`: what it needs of
 * testing/programs/programs.ts. `hasFiles`: it runs test files, which the parts of a run share.
 * `run(name, { environment, filters, part }, step)` returns a result.
 */
export const checks = [
  {
    id: "quick",
    name: "guards and main job",
    programs: ["consul"],
    hasFiles: true,
    run: createVitestRun("quick"),
  },
  { id: "unit", name: "unit", hasFiles: true, run: createVitestRun("unit") },
  // tsc needs the generated types of the routes.
  defineSourceCheck("types", "types", [[getToolPath("next/dist/bin/next"), "typegen"], tsc]),
  defineSourceCheck("lint", "format and lint", [biome]),
  defineSourceCheck("architecture", "architecture", [
    [toRepoPath("scripts/architecture.ts"), ...codeFolders],
  ]),
  {
    id: "wording",
    name: "plain words",
    // Loaded later, because it needs TypeScript, which a new clone doesn't have yet.
    run: async (name) => (await import("../checks/plain-words.ts")).checkWording(name),
  },
  defineSourceCheck("dead-code", "dead code", [knip]),
  defineSourceCheck("migrations", "SQLite migrations", checkMigrations("sqlite")),
  {
    ...defineSourceCheck("postgresql-migrations", "PostgreSQL migrations", checkMigrations("postgresql")),
    programs: ["postgresql"],
  },
  {
    id: "build",
    name: "build",
    // Next also generates the types of the routes in the same folder.
    after: ["types"],
    run: async () => {
      await ensureBuilt();
      return createPassedResult();
    },
  },
  {
    id: "integration",
    name: "integration",
    after: ["build"],
    programs: ["consul", "postgresql", ...s3, "azurite", "age", "promtool", "systemd"],
    hasFiles: true,
    run: createVitestRun("integration", "quick", "built"),
  },
  {
    id: "e2e",
    name: "end to end",
    after: ["build"],
    programs: ["consul", "chromium", "nginx", ...s3],
    hasFiles: true,
    run: runBrowserTests,
  },
  {
    id: "postgresql",
    name: "on PostgreSQL",
    programs: ["consul", "postgresql", ...s3],
    hasFiles: true,
    run: createVitestRun("postgresql"),
  },
  {
    id: "long",
    name: "long tests",
    programs: ["consul", "postgresql", ...s3],
    hasFiles: true,
    run: createVitestRun("long", "long-postgresql"),
  },
  {
    id: "long-e2e",
    name: "long browser tests",
    programs: ["consul", "chromium"],
    run: (name, context, step) => runBrowserTests(name, { ...context, filters: ["--grep=@long"] }, step),
  },
];
