import { start, type Variables } from "../run.ts";
import { isFilesLeftLine } from "./files-left.ts";
import type { RunnerEnd } from "./test-reports.ts";

type Options = { env?: Variables; onProgress: (line: string) => void; onFailed: (line: string) => void };

/**
 * Each test has its own timeout. This one is for a runner that hangs. On a busy host, all tests together can take
 * hours.
 */
export const silenceMsMax = 10 * 60_000;

/**
 * Runs a test runner until it ends or until no test has finished for too long.
 *
 * @param args for Node
 * @returns `hung`: why it was ended, or null
 */
export async function runTestRunner(
  args: string[],
  { env, onProgress, onFailed }: Options,
): Promise<RunnerEnd & { hung: string | null }> {
  let hung: string | null = null;
  const runner = start(process.execPath, args, {
    env,
    onLine: (line) => {
      if (isFilesLeftLine(line)) onProgress(line);
      const [, mark] = /^\s*([✓×✘])/.exec(line) ?? [];
      if (mark === undefined) return;
      timer.refresh();
      if (mark !== "✓") onFailed(line);
    },
  });
  const timer = setTimeout(() => {
    hung = `No test finished for ${Math.round(silenceMsMax / 60_000)} minutes, so the runner was ended.`;
    void runner.stop();
  }, silenceMsMax);
  const { code, output } = await runner.ended;
  clearTimeout(timer);
  return { code, output, hung };
}
