// npm test: runs the static checks, the unit tests, the guards and the main job, whatever the state of the checkout.
// Continues after a failure; the last line has the result.
// --all             what CI runs for every commit
// --long            the rest: *.long.integration.test.ts, more files on PostgreSQL, and browser tests tagged @long
// --all 2/5         the second of five parts, for jobs that run side by side. --long has parts, too
// --fast            format, lint, types, architecture, dead code, migrations, wording, unit (npm run check)
// --only <step>     a single step by its ID, with optional filters: --only unit core/engine/archive

import path from "node:path";
import { checkSecrets } from "./lib/checks/secrets-check.ts";
import { ensureGenerated, ensurePackages } from "./lib/install/bootstrap.ts";
import { withProcessorTime } from "./lib/processor-time.ts";
import { endOnSignals, stopAll, type Variables } from "./lib/run.ts";
import { formatDuration, progress, say } from "./lib/say.ts";
import { runMain, ScriptError } from "./lib/script-error.ts";
import { checks, type TestCheck } from "./lib/tests/checks.ts";
import { runInLanes } from "./lib/tests/lanes.ts";
import { planTests, whatAllAdds } from "./lib/tests/test-plan.ts";
import { fetchPrograms } from "./lib/tests/test-programs.ts";
import {
  addResults,
  createFailedResult,
  createPassedResult,
  formatTotals,
  type TestCounts,
  type TestResult,
} from "./lib/tests/test-reports.ts";
import { TestSandbox } from "./lib/tests/test-sandbox.ts";
import type { CheckContext } from "./lib/tests/test-steps.ts";
import { selectSlowest } from "./lib/tests/test-times.ts";
import { takeFirstLines } from "./lib/text.ts";

type Outcome = {
  id?: string;
  name: string;
  durationMs: number;
  processorMs?: number | null;
  result: TestResult;
};

/** Runs a check, catches all errors, and prints its failures immediately. */
async function runCheck(check: Pick<TestCheck, "name" | "run">, context: CheckContext): Promise<Outcome> {
  const step = progress.begin(check.name);
  const { result, processorMs } = await withProcessorTime(async () => {
    try {
      return await check.run(check.name, context, step);
    } catch (error) {
      if (error instanceof ScriptError) return createFailedResult(check.name, error.message);
      return createFailedResult(check.name, (error instanceof Error && error.stack) || String(error));
    }
  });
  const count = result.passed + result.failed + result.skipped;
  const note = [formatProcessorTime(processorMs), count > 1 && formatTotals(result)]
    .filter(Boolean)
    .join(", ");
  if (result.failed === 0) step.done(note);
  else step.fail(note);
  for (const failure of result.failures) say(indent(`${failure.name}\n${takeFirstLines(failure.text, 130)}`));
  return { name: check.name, durationMs: step.getElapsedMs(), processorMs, result };
}

const formatProcessorTime = (processorMs: number | null): string =>
  processorMs === null ? "" : `${formatDuration(processorMs)} CPU`;

function indent(text: string): string {
  return text.replace(/^/gm, "    ");
}

/** If the build fails, the checks that wait for it would fail for the same reason. */
const isMissing = (outcome: Outcome): boolean => outcome.id === "build" && outcome.result.failed > 0;

/**
 * Runs two checks at a time, in order. Tests with real servers often wait for elections or pages, and another check can
 * use the processor meanwhile.
 */
function runAll(chosen: TestCheck[], context: CheckContext): Promise<Outcome[]> {
  return runInLanes(chosen, 2, async (check, before: Outcome[]) => {
    const missing = before.find(isMissing);
    const run = async (name: string) =>
      createFailedResult(name, `Skipped because "${missing?.name}" failed.`);
    return { id: check.id, ...(await runCheck(missing ? { ...check, run } : check, context)) };
  });
}

async function closeSandbox(sandbox: TestSandbox): Promise<TestResult> {
  const killed = await sandbox.close();
  if (killed.length === 0) return createPassedResult();
  const list = killed.map(({ pid, command }) => `${pid} ${command.slice(0, 160)}`).join("\n");
  return createFailedResult(
    "nothing left running",
    `These processes outlived their test and were killed:\n${list}`,
  );
}

function printSlowest(outcomes: Outcome[]): void {
  const files = selectSlowest(outcomes.flatMap(({ result }) => result.times ?? []));
  if (files.length === 0) return;
  say("\nThe slowest test files");
  for (const { name, durationMs } of files) say(`${formatDuration(durationMs).padStart(9)}   ${name}`);
  say();
}

function printSummary(
  outcomes: Outcome[],
  total: TestResult,
  startedAt: number,
  programNames: string[],
): void {
  say();
  for (const { name, durationMs, processorMs = null, result } of outcomes) {
    const mark = result.failed === 0 ? progress.paint("green", "✓") : progress.paint("red", "✗");
    const times = formatDuration(durationMs).padStart(12) + formatProcessorTime(processorMs).padStart(18);
    say(`${mark} ${name.padEnd(28)}${times}   ${formatTotals(result)}`);
  }
  printSlowest(outcomes);
  for (const name of total.skips) say(`  skipped: ${name}`);
  for (const { name, text } of total.retried) {
    say(`  passed only on the second try: ${name}\n${indent(takeFirstLines(text, 12))}`);
  }
  if (total.failures.length > 0) say(`\n${progress.paint("bold", "Failures")}`);
  for (const { name, text } of total.failures) {
    say(`${progress.paint("red", "✗")} ${name}\n${indent(takeFirstLines(text, 12))}`);
  }
  const totalProcessorMs = outcomes.reduce((sumMs, { processorMs }) => sumMs + (processorMs ?? 0), 0);
  const totalTimes = [formatDuration(Date.now() - startedAt), formatProcessorTime(totalProcessorMs || null)];
  if (programNames.length > 0) say(`\nTested with ${programNames.join(" and ")}.`);
  say(`\nTotal time: ${totalTimes.filter(Boolean).join(", ")}.`);
}

/**
 * Before the tests, so that a missing program doesn't show up after minutes. With filters, the run continues without it,
 * and the chosen tests fail if they need it.
 *
 * @returns the programs' variables and names, or null if the run can't continue
 */
async function preparePrograms(
  chosen: TestCheck[],
  filters: string[],
): Promise<{ variables: Variables; names: string[] } | null> {
  const ids = chosen.flatMap((check) => check.programs ?? []);
  if (ids.length === 0) return { variables: {}, names: [] };
  const step = progress.begin("programs for tests");
  const { variables, missing, names } = await fetchPrograms(ids);
  if (missing.length === 0) step.done();
  else step.fail();
  for (const text of missing) say(indent(text));
  return missing.length === 0 || filters.length > 0 ? { variables, names } : null;
}

async function main(): Promise<void> {
  const startedAt = Date.now();
  const args = process.argv.slice(2);
  // npm keeps the options of `npm test --all` and `npm test --long` for itself.
  for (const option of ["all", "long"])
    if (args.length === 0 && process.env[`npm_config_${option}`] === "true") args.push(`--${option}`);
  const { chosen, filters, part } = planTests(args, checks);
  await ensurePackages();
  const programs = await preparePrograms(chosen, filters);
  if (programs === null) return finish({ passed: 0, failed: 1, skipped: 0 });
  await ensureGenerated();
  const sandbox = new TestSandbox();
  endOnSignals(async () => {
    await stopAll({ graceMs: 3_000 });
    await sandbox.close(500);
  });
  // Tests start the same bundles hundreds of times, and compiling one takes about a second.
  const NODE_COMPILE_CACHE = path.join(sandbox.folder, "compile-cache");
  const environment = { ...sandbox.createEnvironment(), NODE_COMPILE_CACHE, ...programs.variables };
  const context = { environment, filters, part };
  const outcomes = await runAll(chosen, context);
  if (args[0] === "--all") {
    const name = "no secret in logs and pages";
    outcomes.push(await runCheck({ name, run: async () => checkSecrets(name, sandbox.evidence) }, context));
  }
  outcomes.push({ name: "nothing left running", durationMs: 0, result: await closeSandbox(sandbox) });
  const total = addResults(outcomes.map((outcome) => outcome.result));
  printSummary(outcomes, total, startedAt, programs.names);
  if (args.length === 0) say(whatAllAdds);
  finish(total);
}

function finish(total: TestCounts): void {
  console.log(formatTotals(total));
  process.exitCode = total.failed > 0 ? 1 : 0;
}

await runMain(main);
