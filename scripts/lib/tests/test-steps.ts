import { mkdirSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { nodeFlags } from "../../../testing/node-flags.ts";
import { filesOfPart, type Part } from "../../../testing/parts.ts";
import { ensureBuilt } from "../../build.ts";
import { repoRoot, toRepoPath } from "../paths.ts";
import type { Variables } from "../run.ts";
import { type ProgressStep, say } from "../say.ts";
import { ScriptError } from "../script-error.ts";
import { takeLastLines } from "../text.ts";
import { repeatFailedFiles } from "./repeat-files.ts";
import {
  judgeRun,
  type PlaywrightReport,
  type RunnerEnd,
  readPlaywrightReport,
  readVitestReport,
  type TestResult,
  type VitestReport,
} from "./test-reports.ts";
import { runTestRunner } from "./test-runner.ts";
import { listPlaywrightTimes, listVitestTimes } from "./test-times.ts";

export type CheckContext = { environment: Variables; filters: string[]; part: Part | null };

const resultFolder = toRepoPath("test-results");

function readReport<Report>(file: string): Report | null {
  try {
    return JSON.parse(readFileSync(file, "utf8"));
  } catch {
    return null;
  }
}

/** Runs a test runner that leaves a JSON report; failures show at once, and the step says how many files are left. */
async function runTests<Report>(
  { file, args, env }: { file: string; args: string[]; env: Variables },
  step: ProgressStep,
): Promise<RunnerEnd & { report: Report }> {
  mkdirSync(resultFolder, { recursive: true });
  rmSync(file, { force: true });
  const ended = await runTestRunner(args, {
    env,
    onProgress: (line) => step.detail(line),
    onFailed: (line) => say(`  ${line.trim()}`),
  });
  const report = readReport<Report>(file);
  if (report === null || ended.hung !== null) {
    const why = ended.hung ?? `It left no report and ended with code ${ended.code}.`;
    throw new ScriptError(`${why}\n${takeLastLines(ended.output, 60)}`);
  }
  return { ...ended, report };
}

/** @param projects of vitest.config.ts */
export async function runVitest(
  name: string,
  projects: string[],
  { environment, filters, part }: CheckContext,
  step: ProgressStep,
): Promise<TestResult> {
  function run(reportName: string, chosenProjects: string[], selection: string[]) {
    const file = toRepoPath("test-results", `${reportName}.json`);
    const args = [
      ...nodeFlags,
      toRepoPath("node_modules/vitest/vitest.mjs"),
      "run",
      ...chosenProjects.map((project) => `--project=${project}`),
      "--allowOnly=false",
      "--reporter=verbose",
      "--reporter=./scripts/lib/tests/vitest-progress.ts",
      "--reporter=json",
      `--outputFile.json=${file}`,
      ...selection,
    ];
    return runTests<VitestReport>({ file, args, env: environment }, step);
  }
  const [firstProject = ""] = projects;
  const repeat = (repeatable: string[], file: string) => run(`${firstProject}-repeat`, repeatable, [file]);

  const first = await run(firstProject, projects, part ? [`--shard=${part.index}/${part.count}`] : filters);
  const result = process.env.CI
    ? await repeatFailedFiles(first, { name, root: repoRoot, projects, run: repeat })
    : judgeRun(name, readVitestReport(first.report, repoRoot), first);
  return { ...result, times: listVitestTimes(first.report, repoRoot) };
}

/** Playwright's own shards follow the order of the projects, so the first would get all the longest files. */
function listBrowserFiles(part: Part): string[] {
  const names = readdirSync(toRepoPath("e2e"), { recursive: true, encoding: "utf8" });
  const files = names.filter((name) => /\.(?:spec|test)\./.test(name)).map((name) => `e2e/${name}`);
  return filesOfPart(files.sort(), part);
}

/** Playwright does its own second try, in a new process with new servers. Files that are named run all their tests. */
export async function runBrowserTests(
  name: string,
  { environment, filters, part }: CheckContext,
  step: ProgressStep,
): Promise<TestResult> {
  await ensureBuilt();
  const selection =
    filters.length > 0 ? filters : ["--grep-invert=@long", ...(part ? listBrowserFiles(part) : [])];
  const args = [...nodeFlags, toRepoPath("node_modules/@playwright/test/cli.js"), "test", ...selection];
  const file = toRepoPath("test-results", "e2e.json");
  const ended = await runTests<PlaywrightReport>({ file, args, env: environment }, step);
  return {
    ...judgeRun(name, readPlaywrightReport(ended.report), ended),
    times: listPlaywrightTimes(ended.report),
  };
}
