import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { ensureBuilt } from "../build.mjs";
import { keepOtherDrivers } from "../package/other-drivers.mjs";
import { findAzurite } from "./azurite.mjs";
import { ensurePackages } from "./bootstrap.mjs";
import { needChromium, needConsul } from "./needs.mjs";
import { findNginx } from "./nginx-binary.mjs";
import { nodeFlags } from "./node-flags.mjs";
import { inRepo, repoRoot } from "./paths.mjs";
import { findPostgresql } from "./postgresql-binary.mjs";
import { runNode } from "./run.mjs";
import { findS3 } from "./s3-binary.mjs";
import { say } from "./say.mjs";
import {
  failedOnce,
  judgeRun,
  passedOnce,
  readPlaywrightReport,
  readVitestReport,
  skippedOnce,
} from "./test-reports.mjs";
import { runTestRunner } from "./test-runner.mjs";
import { playwrightTimes, vitestTimes } from "./test-times.mjs";
import { bothEnds, lastLines } from "./text.mjs";
import { findSystemdAnalyze } from "./unit-filter.mjs";

const tool = (...parts) => inRepo("node_modules", ...parts);
const codeFolders = ["app", "core", "server", "testing", "scripts", "e2e"].filter((folder) =>
  existsSync(inRepo(folder)),
);
const resultFolder = inRepo("test-results");

/** Runs commands one after another until one fails. */
async function runChecks(name, commands, environment, step) {
  for (const { args, env } of commands) {
    const { code, output } = await runNode(args, {
      env: { ...environment, ...env },
      onLine: (line) => line.trim() !== "" && step.detail(line),
    });
    if (code !== 0) return failedOnce(name, bothEnds(output, 60, 60));
  }
  return passedOnce();
}

function readReport(file) {
  try {
    return JSON.parse(readFileSync(file, "utf8"));
  } catch {
    return null;
  }
}

/** Runs a test runner that leaves a JSON report; failures show at once, the rest as the step's detail. */
async function runTests(name, { file, args, env, read, times }, step) {
  mkdirSync(resultFolder, { recursive: true });
  rmSync(file, { force: true });
  const ended = await runTestRunner(args, {
    env,
    onPassed: (line) => step.detail(line),
    onFailed: (line) => say(`  ${line.trim()}`),
  });
  const report = readReport(file);
  if (report === null || ended.hung !== null) {
    const why = ended.hung ?? `It left no report and ended with code ${ended.code}.`;
    return failedOnce(name, `${why}\n${lastLines(ended.output, 60)}`);
  }
  return { ...judgeRun(name, read(report), ended), times: times(report) };
}

function runVitest(name, projects, { environment, filters }, step) {
  const file = inRepo("test-results", `${projects[0]}.json`);
  const reporters = ["--reporter=verbose", "--reporter=json", `--outputFile.json=${file}`];
  return runTests(
    name,
    {
      file,
      args: [
        tool("vitest/vitest.mjs"),
        "run",
        ...projects.map((project) => `--project=${project}`),
        "--allowOnly=false",
        ...reporters,
        ...filters,
      ],
      env: environment,
      read: (report) => readVitestReport(report, repoRoot),
      times: (report) => vitestTimes(report, repoRoot),
    },
    step,
  );
}

async function integrationEnvironment(context) {
  const consul = await needConsul();
  return {
    ...context.environment,
    CONSUL_BIN: consul.path,
    S3_BIN: (await findS3()) ?? "",
    AZURITE_PROGRAM: (await findAzurite()) ?? "",
    SYSTEMD_ANALYZE: (await findSystemdAnalyze({ say })) ?? "",
    POSTGRESQL_BIN: (await findPostgresql({ say })) ?? "",
  };
}

async function runIntegrationTests(name, context, step) {
  const environment = await integrationEnvironment(context);
  return runVitest(name, ["integration", "built"], { ...context, environment }, step);
}

/** Tests of the stores and features once more, with PostgreSQL instead of SQLite. */
async function runOnPostgresql(name, context, step) {
  const environment = await integrationEnvironment(context);
  if (environment.POSTGRESQL_BIN === "") return skippedOnce(`${name}: PostgreSQL isn't installed`);
  return runVitest(name, ["postgresql"], { ...context, environment }, step);
}

async function runBrowserTests(name, { environment, filters }, step) {
  await ensureBuilt();
  const consul = await needConsul();
  const chromium = await needChromium();
  const browser = chromium.path === null ? {} : { CHROMIUM_BIN: chromium.path };
  const nginx = await findNginx({ say });
  const s3 = await findS3();
  return runTests(
    name,
    {
      file: inRepo("test-results", "e2e.json"),
      args: [...nodeFlags, tool("@playwright/test/cli.js"), "test", ...filters],
      env: {
        ...environment,
        ...browser,
        CONSUL_BIN: consul.path,
        NGINX_BIN: nginx ?? "",
        S3_BIN: s3 ?? "",
      },
      read: readPlaywrightReport,
      times: playwrightTimes,
    },
    step,
  );
}

/** A check of the sources, which counts as one test. */
function sourceCheck(id, name, commands, after = []) {
  const run = (_, { environment }, step) => runChecks(name, commands, environment, step);
  return { id, name, fast: true, after, run };
}

const biome = [tool("@biomejs/biome/bin/biome"), "ci", "--colors=off", "--diagnostic-level=error", "."];
/**
 * The native compiler reports the same errors with a sixth of the work, especially with a single thread on two cores.
 */
const tsc = [tool("typescript-native/bin/tsc"), "--noEmit", "--singleThreaded"];

/**
 * All checks of `npm test` in their order: first those that others wait for, and last those that can run at the same
 * time. `fast`: also a part of `npm run check`. `after`: checks that must end first. `run(name, { environment, filters
 * }, step)` returns a result.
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
    id: "programs",
    name: "programs for tests",
    // Downloaded while other checks use the processor. The checks that need a missing program report it.
    run: async () => {
      await Promise.allSettled([
        needConsul(),
        needChromium(),
        findNginx({ say }),
        findS3(),
        findAzurite(),
        findPostgresql({ say }),
        findSystemdAnalyze({ say }),
        keepOtherDrivers(),
      ]);
      return passedOnce();
    },
  },
  {
    id: "unit",
    name: "unit",
    fast: true,
    after: ["packages"],
    run: (name, context, step) => runVitest(name, ["unit"], context, step),
  },
  // tsc needs the generated types of the routes.
  sourceCheck("types", "types", [
    { args: [tool("next/dist/bin/next"), "typegen"] },
    { args: tsc },
    { args: [...tsc, "--project", "scripts"] },
  ]),
  sourceCheck("lint", "format and lint", [{ args: biome }]),
  sourceCheck("architecture", "architecture", [
    { args: [inRepo("scripts/architecture.mjs"), ...codeFolders] },
  ]),
  {
    id: "wording",
    name: "plain words",
    fast: true,
    after: ["packages"],
    // Loaded later, because it needs TypeScript, which a new clone doesn't have yet.
    run: async (name) => (await import("./plain-words.mjs")).checkWords(name),
  },
  sourceCheck("dead-code", "dead code", [{ args: [tool("knip/bin/knip.js"), "--no-progress"] }]),
  sourceCheck(
    "migrations",
    "migrations add up",
    [{ args: [inRepo("scripts/migration.mjs"), "--check"] }],
    ["packages", "programs"],
  ),
  {
    id: "build",
    name: "build",
    // Next also generates the types of the routes in the same folder.
    after: ["packages", "types"],
    run: async () => {
      await ensureBuilt();
      return passedOnce();
    },
  },
  { id: "integration", name: "integration", after: ["programs", "build"], run: runIntegrationTests },
  { id: "e2e", name: "end to end", after: ["programs", "build"], run: runBrowserTests },
  { id: "postgresql", name: "on PostgreSQL", after: ["packages", "programs"], run: runOnPostgresql },
];
