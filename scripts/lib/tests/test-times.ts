// The duration of each test file, from the runners' reports.
import type { FileTime, PlaywrightReport, PlaywrightSuite, VitestReport } from "./test-reports.ts";

export function listVitestTimes(report: VitestReport, root = ""): FileTime[] {
  return report.testResults.map(({ name, startTime = Number.NaN, endTime = Number.NaN }) => ({
    name: name.startsWith(root) ? name.slice(root.length).replace(/^\//, "") : name,
    durationMs: endTime - startTime,
  }));
}

/** A browser test's time includes all its attempts. */
export function listPlaywrightTimes(report: PlaywrightReport): FileTime[] {
  return (report.suites ?? []).map((suite) => ({ name: suite.title, durationMs: sumSuiteMs(suite) }));
}

function sumSuiteMs(suite: PlaywrightSuite): number {
  const tries = (suite.specs ?? []).flatMap((spec) => spec.tests.flatMap((test) => test.results ?? []));
  const ownMs = tries.reduce((sum, { duration = 0 }) => sum + duration, 0);
  return (suite.suites ?? []).reduce((sum, child) => sum + sumSuiteMs(child), ownMs);
}

export function selectSlowest(files: FileTime[], count = 10): FileTime[] {
  return files
    .filter(({ durationMs }) => Number.isFinite(durationMs))
    .sort((a, b) => b.durationMs - a.durationMs)
    .slice(0, count);
}
