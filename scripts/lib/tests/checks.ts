import type { ProgramId } from "../../../testing/programs/programs.ts";
import { ensureBuilt } from "../../build.ts";
import { codeFolders, toRepoPath } from "../paths.ts";
import type { ProgressStep } from "../say.ts";
import { runCheckCommands } from "./check-commands.ts";
import { createPassedResult, type TestResult } from "./test-reports.ts";
import { type CheckContext, runBrowserTests, runVitest } from "./test-steps.ts";

export type TestCheck = {
  id: string;
  name: string;
  /** The checks that must end first. */
  after?: string[];
  programs?: ProgramId[];
  /** It runs test files, which the parts of a run share. */
  hasFiles?: boolean;
  run: (name: string, context: CheckContext, step: ProgressStep) => Promise<TestResult>;
};

const getToolPath = (...parts: string[]): string => toRepoPath("node_modules", ...parts);

/** A check of the sources, which counts as one test. */
function defineSourceCheck(id: string, name: string, commands: string[][]): TestCheck {
  const run: TestCheck["run"] = (_, { environment }, step) =>
    runCheckCommands(name, commands, {
      env: environment,
      onLine: (line) => line.trim() !== "" && step.detail(line),
    });
  return { id, name, run };
}

/** @param projects of vitest.config.ts */
const createVitestRun =
  (...projects: string[]): TestCheck["run"] =>
  (name, context, step) =>
    runVitest(name, projects, context, step);
const checkMigrations = (database: string): string[][] => [
  [toRepoPath("scripts/migration.ts"), "--check", database],
];
/** `S3_TEST_ENDPOINT` names a server that runs already. */
const s3: ProgramId[] = process.env.S3_TEST_ENDPOINT ? [] : ["s3"];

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
 * time. test-plan.ts chooses among them.
 */
export const checks: TestCheck[] = [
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
    programs: ["consul", "chromium", ...s3],
    run: (name, context, step) => runBrowserTests(name, { ...context, filters: ["--grep=@long"] }, step),
  },
];
