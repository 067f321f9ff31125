import { type CommandEnd, type RunOptions, start } from "../run.ts";
import { takeBothEnds } from "../text.ts";
import { createFailedResult, createPassedResult, type TestResult } from "./test-reports.ts";

/** The slowest of these commands takes under a minute on an idle host. */
export const commandMsMax = 5 * 60_000;
const timedOut = `The command didn't finish within ${commandMsMax / 60_000} minutes, so it was stopped.`;

/**
 * Runs the commands of a static check until one fails. One that hangs gets a second try, because that says nothing about
 * the source: Node can deadlock while it exits (https://github.com/nodejs/node/issues/54918).
 *
 * @param commands the arguments for Node
 */
export async function runCheckCommands(
  name: string,
  commands: string[][],
  options: RunOptions,
): Promise<TestResult> {
  const result = createPassedResult();
  for (const args of commands) {
    const first = await runWithTimeout(args, options);
    if (first === null) result.retried.push({ name, text: timedOut });
    const ended = first ?? (await runWithTimeout(args, options));
    if (ended === null) return createFailedResult(name, timedOut);
    if (ended.code !== 0) return createFailedResult(name, takeBothEnds(ended.output, 60, 60));
  }
  return result;
}

/** @returns null if it timed out */
async function runWithTimeout(args: string[], options: RunOptions): Promise<CommandEnd | null> {
  const command = start(process.execPath, args, options);
  let hasTimedOut = false;
  const timer = setTimeout(() => {
    hasTimedOut = true;
    void command.stop();
  }, commandMsMax);
  const ended = await command.ended;
  clearTimeout(timer);
  return hasTimedOut ? null : ended;
}
