import { takeLastLines } from "../text.ts";
import {
  addResults,
  createFailedResult,
  judgeRun,
  type RunnerEnd,
  readVitestReport,
  type TestResult,
  type VitestFile,
  type VitestReport,
} from "./test-reports.ts";

type Run = RunnerEnd & { report: VitestReport };
type Step = {
  name: string;
  root: string;
  projects: string[];
  run: (projects: string[], file: string) => Promise<Run>;
};

/** A newcomer's `npm test` gets no second try, so CI must not hide a failure in its projects. */
const neverRepeated = ["unit", "quick"];

/** Vitest's report leaves out errors outside of the tests, and a failed test already explains its exit code. */
function hasErrorOutside(files: VitestFile[], output: string): boolean {
  const count = Number(/Vitest caught (\d+) unhandled error/.exec(output)?.[1] ?? 0);
  const origins = [...output.matchAll(/This error originated in "(.+?)" test file/g)];
  // A process that dies is such an error, too, and only its unfinished tests name the file.
  const died = files.filter((file) => file.assertionResults?.some(({ status }) => status === "pending"));
  return (
    died.length +
      origins.filter(([, origin = ""]) => files.some(({ name }) => name.endsWith(origin))).length <
    count
  );
}

/**
 * Repeats each failed file as a whole, in a new process. A second try of a single test would meet what its first try has
 * left in Consul and in the database.
 */
export async function repeatFailedFiles(
  first: Run,
  { name, root, projects, run }: Step,
): Promise<TestResult> {
  const read = (testResults: VitestFile[]) => readVitestReport({ testResults }, root);
  const files = first.report.testResults;
  const repeatable = projects.filter((project) => !neverRepeated.includes(project));
  const failed = repeatable.length === 0 ? [] : files.filter((file) => read([file]).failed > 0);
  if (failed.length === 0) return judgeRun(name, read(files), first);

  const results = [read(files.filter((file) => !failed.includes(file)))];
  for (const file of failed) {
    // This finds no file of a project that is never repeated, so its failure stays.
    const second = await run(repeatable, file.name);
    const result = judgeRun(name, read(second.report.testResults), second);
    results.push(result.failed === 0 ? { ...result, retried: read([file]).failures } : read([file]));
  }
  if (hasErrorOutside(failed, first.output))
    results.push(createFailedResult(name, takeLastLines(first.output, 60)));
  return addResults(results);
}
