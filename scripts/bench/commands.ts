import { spawn } from "node:child_process";
import { toRepoPath } from "../lib/paths.ts";
import { type RunOptions, run, runNode, type Variables } from "../lib/run.ts";
import { ScriptError } from "../lib/script-error.ts";
import type { BenchKit } from "./stage.ts";

export type TimedCommand = { ms: number; output: string };

/** Runs a command and measures it from outside. */
export async function timeCommand(
  command: string,
  args: string[],
  options: RunOptions = {},
): Promise<TimedCommand> {
  const startedAt = performance.now();
  const { code, output } = await run(command, args, options);
  const ms = performance.now() - startedAt;
  if (code !== 0) throw new ScriptError(`${command} ended with code ${code}: ${output.slice(0, 500)}`);
  return { ms, output };
}

/** Runs a program of this folder that needs a process of its own, and returns the `{ results }` that it prints. */
export async function runForResults<Results>(
  program: string,
  args: (string | number)[],
  env: Variables,
  failure: string,
): Promise<Results> {
  const { code, output } = await runNode([toRepoPath("scripts/bench", program), ...args.map(String)], {
    env,
  });
  if (code !== 0) throw new ScriptError(`${failure}:\n${output.slice(-2_000)}`);
  return JSON.parse(output.slice(output.indexOf('{"results"'))).results;
}

/** Fails for statuses from 400 on. */
export const timeCurl = (...args: string[]): Promise<TimedCommand> =>
  timeCommand("curl", ["--silent", "--show-error", "--fail", ...args]);

/** Runs `consul snapshot` with these arguments against the stage's Consul, and measures it. */
export const timeConsulSnapshotCommand = (
  { consulBinary, stage }: Pick<BenchKit, "consulBinary" | "stage">,
  ...args: string[]
): Promise<TimedCommand> =>
  timeCommand(consulBinary, ["snapshot", ...args], { env: { CONSUL_HTTP_ADDR: stage.consul.address } });

/** Flushes the page cache, so that earlier writes don't slow down the next run. */
export async function settleDisk(): Promise<void> {
  await timeCommand("sync", []);
}

/** Sees whether a command can be started at all. */
export function canStart(command: string, args: string[]): Promise<boolean> {
  return new Promise((resolve) => {
    const child = spawn(command, args, { stdio: "ignore" });
    child.once("error", () => resolve(false));
    child.once("exit", () => resolve(true));
  });
}
