// @ts-nocheck
/**
 * The duration of each test file, from the runners' reports.
 *
 * @typedef {{ name: string, durationMs: number }} FileTime
 */

/** @returns {FileTime[]} */
export function listVitestTimes(report, root = "") {
  return (report.testResults ?? []).map(({ name, startTime, endTime }) => ({
    name: name.startsWith(root) ? name.slice(root.length).replace(/^\//, "") : name,
    durationMs: endTime - startTime,
  }));
}

/** A browser test's time includes all its attempts. @returns {FileTime[]} */
export function listPlaywrightTimes(report) {
  return (report.suites ?? []).map((suite) => ({ name: suite.title, durationMs: sumSuiteMs(suite) }));
}

function sumSuiteMs(suite) {
  const tries = (suite.specs ?? []).flatMap((spec) => spec.tests.flatMap((test) => test.results ?? []));
  const ownMs = tries.reduce((sum, { duration }) => sum + duration, 0);
  return (suite.suites ?? []).reduce((sum, child) => sum + sumSuiteMs(child), ownMs);
}

/** @param {FileTime[]} files */
export function selectSlowest(files, count = 10) {
  return files
    .filter(({ durationMs }) => Number.isFinite(durationMs))
    .sort((a, b) => b.durationMs - a.durationMs)
    .slice(0, count);
}
