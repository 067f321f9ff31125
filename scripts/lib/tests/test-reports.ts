import { stripVTControlCharacters } from "node:util";
import { takeLastLines } from "../text.ts";

type Failure = { name: string; text: string };
export type FileTime = { name: string; durationMs: number };
export type TestCounts = { passed: number; failed: number; skipped: number };
/** The result of a test step. Results can be added. */
export type TestResult = TestCounts & {
  failures: Failure[];
  /** The names of skipped tests. */
  skips: string[];
  /** Tests that passed only on their second try, with the first failure. */
  retried: Failure[];
  times?: FileTime[];
};
export type RunnerEnd = { code: number | null; output: string };

// The fields that are read of the runners' JSON reports.
type VitestTest = {
  status: string;
  title?: string;
  fullName?: string;
  failureMessages?: string[] | null;
  tags?: string[];
};
export type VitestFile = {
  name: string;
  status?: string;
  message?: string;
  startTime?: number;
  endTime?: number;
  assertionResults?: VitestTest[];
};
export type VitestReport = { testResults: VitestFile[] };
type PlaywrightError = { message?: string };
type PlaywrightTest = {
  status?: string;
  annotations?: { type: string; description?: string }[];
  results?: { duration?: number; errors?: PlaywrightError[] }[];
};
export type PlaywrightSuite = {
  title: string;
  specs?: { title: string; tests: PlaywrightTest[] }[];
  suites?: PlaywrightSuite[];
};
export type PlaywrightReport = { suites?: PlaywrightSuite[]; errors?: PlaywrightError[] };

export function createEmptyResult(): TestResult {
  return { passed: 0, failed: 0, skipped: 0, failures: [], skips: [], retried: [] };
}

export function createPassedResult(): TestResult {
  return { ...createEmptyResult(), passed: 1 };
}

export function createFailedResult(name: string, text: string): TestResult {
  return { ...createEmptyResult(), failed: 1, failures: [{ name, text }] };
}

export function addResults(results: TestResult[]): TestResult {
  const sum = (key: keyof TestCounts) => results.reduce((total, result) => total + result[key], 0);
  return {
    passed: sum("passed"),
    failed: sum("failed"),
    skipped: sum("skipped"),
    failures: results.flatMap((result) => result.failures),
    skips: results.flatMap((result) => result.skips),
    retried: results.flatMap((result) => result.retried),
  };
}

export function formatTotals({ passed, failed, skipped }: TestCounts): string {
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ""}`;
}

function addFailure(result: TestResult, name: string, text: string): void {
  result.failed += 1;
  result.failures.push({ name, text: stripVTControlCharacters(text) });
}

/** @param earlier the failure of an earlier try, or an empty text */
function addPass(result: TestResult, name: string, earlier: string): void {
  result.passed += 1;
  if (earlier !== "") result.retried.push({ name, text: stripVTControlCharacters(earlier) });
}

function addSkip(result: TestResult, name: string, reason?: string): void {
  result.skipped += 1;
  result.skips.push(reason ? `${name} (${reason})` : name);
}

/** Reads Vitest's JSON report. A file that could not be loaded counts as one failure. */
export function readVitestReport(report: VitestReport, root = "", platform = process.platform): TestResult {
  const result = createEmptyResult();
  for (const file of report.testResults) {
    const fileName = file.name.startsWith(root) ? file.name.slice(root.length).replace(/^\//, "") : file.name;
    const failedBefore = result.failed;
    for (const test of file.assertionResults ?? []) {
      const name = `${fileName} › ${test.fullName || test.title}`;
      const errors = (test.failureMessages ?? []).join("\n");
      if (test.status === "passed") addPass(result, name, "");
      else if (test.status === "failed") addFailure(result, name, errors);
      else if (test.status === "pending") addFailure(result, name, "Its process ended before the test did.");
      else addSkip(result, name, platform !== "linux" && test.tags?.includes("linux") ? "needs Linux" : "");
    }
    if (file.status === "failed" && result.failed === failedBefore) {
      addFailure(result, fileName, file.message || "The file could not be run.");
    }
  }
  return result;
}

function addBrowserTest(result: TestResult, name: string, test: PlaywrightTest): void {
  const formatErrors = (at: number) =>
    (test.results?.at(at)?.errors ?? []).map((error) => error.message ?? "").join("\n");
  if (test.status === "expected") addPass(result, name, "");
  else if (test.status === "flaky") addPass(result, name, formatErrors(0) || "It failed without a message.");
  else if (test.status === "skipped")
    addSkip(result, name, test.annotations?.find(({ type }) => type === "skip")?.description);
  else addFailure(result, name, formatErrors(-1));
}

/** Playwright's JSON report. Errors outside of a test (a global set-up that fails) count as failures. */
export function readPlaywrightReport(report: PlaywrightReport): TestResult {
  const result = createEmptyResult();
  const visit = (suite: PlaywrightSuite, path: string[]): void => {
    for (const spec of suite.specs ?? []) {
      const name = [...path, spec.title].filter((part) => part !== "").join(" › ");
      for (const test of spec.tests) addBrowserTest(result, name, test);
    }
    for (const child of suite.suites ?? []) visit(child, [...path, child.title]);
  };
  for (const suite of report.suites ?? []) visit(suite, [suite.title]);
  for (const error of report.errors ?? []) {
    addFailure(result, "outside of the tests", error.message ?? String(error));
  }
  return result;
}

/**
 * Combines a report with the exit code: a run that failed without a reason, or found no tests, must not count as
 * passed.
 */
export function judgeRun(name: string, result: TestResult, { code, output }: RunnerEnd): TestResult {
  const ran = result.passed + result.failed;
  if (code !== 0 && result.failed === 0) {
    return addResults([
      result,
      createFailedResult(name, `It ended with code ${code}.\n${takeLastLines(output, 30)}`),
    ]);
  }
  if (ran === 0) return addResults([result, createFailedResult(name, "It ran no tests.")]);
  return result;
}
