import { spawn } from "node:child_process";
import { fileURLToPath } from "node:url";
import { builtProgram } from "./built-program.ts";
import { bundledProgram } from "./bundled-programs.ts";
import { keepLog, noteSecret } from "./evidence.ts";
import { registerChild } from "./leftovers.ts";
import { compileCache, nodeFlags } from "./node-flags.ts";

const projectFolder = fileURLToPath(new URL("..", import.meta.url));

export interface CommandResult {
  code: number | null;
  out: string;
  errors: string;
}

/** Runs the built `snapkeep token …`, `user …` or `audit …` with this data folder. */
export const runRecordsCommand = (
  dataFolder: string,
  args: string[],
  env: Record<string, string> = {},
): Promise<CommandResult> =>
  start(dataFolder, [process.execPath, ...nodeFlags, builtProgram("snapkeep-admin"), ...args], env).ended;

/**
 * The same from the sources, for commands that need no build: `snapkeep import …` and others. Returns the process.
 * @param startedBy a program with arguments that starts node: `setpriv`, `unshare` and similar.
 */
export const startRecordsCommand = async (
  dataFolder: string,
  args: string[],
  env: Record<string, string> = {},
  startedBy: string[] = [],
) =>
  start(
    dataFolder,
    [...startedBy, process.execPath, ...nodeFlags, await bundledProgram("snapkeep-admin"), ...args],
    env,
  );

function start(dataFolder: string, [command = "", ...args]: string[], env: Record<string, string>) {
  const child = spawn(command, args, {
    cwd: projectFolder,
    stdio: ["ignore", "pipe", "pipe"],
    env: {
      ...(command === process.execPath && compileCache),
      PATH: process.env.PATH,
      NODE_ENV: "test",
      SNAPKEEP_DATA: dataFolder,
      ...env,
    },
  });
  registerChild(child);
  const result: CommandResult = { code: null, out: "", errors: "" };
  child.stdout.setEncoding("utf8").on("data", (text: string) => {
    result.out += text;
  });
  child.stderr.setEncoding("utf8").on("data", (text: string) => {
    result.errors += text;
    keepLog(text);
  });
  const ended = new Promise<CommandResult>((resolve, reject) => {
    child.once("error", reject);
    child.once("close", (code) => resolve({ ...result, code }));
  });
  return { child, soFar: () => result.out, ended };
}

/**
 * A new API token from the command line.
 * @param run runs the command. Default: the built one.
 * @returns its text.
 */
export async function makeToken(
  dataFolder: string,
  role: string,
  more: string[] = [],
  run = runRecordsCommand,
): Promise<string> {
  const args = ["token", "create", "--role", role, "--name", `test-${role}`, ...more];
  const { code, out, errors } = await run(dataFolder, args);
  if (code !== 0) throw new Error(`token create ended with ${code}: ${errors}`);
  return noteSecret(out.trim());
}
