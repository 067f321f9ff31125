// The files of this folder run before any package is installed, so they only use Node's own modules.
import { type ExecFileException, execFile } from "node:child_process";
import { accessSync, constants } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";

const execute = promisify(execFile);

/** Finds the first of these commands on the PATH. */
export function findOnPath(names: string[]): string | null {
  const folders = (process.env.PATH ?? "").split(path.delimiter).filter((folder) => folder !== "");
  return names.flatMap((name) => folders.map((folder) => path.join(folder, name))).find(isExecutable) ?? null;
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/**
 * @returns what the command has printed on both streams
 * @throws Error with one line that names the cause.
 */
export async function outputOf(
  command: string,
  args: string[],
  {
    cwd,
    env,
    timeoutMs = 15 * 60_000,
  }: { cwd?: string; env?: Record<string, string>; timeoutMs?: number } = {},
): Promise<string> {
  const options = { cwd, env: { ...process.env, ...env }, timeout: timeoutMs, maxBuffer: 16 * 1024 * 1024 };
  const { stdout, stderr } = await execute(command, args, options).catch((error: ExecFileException) => {
    if (error.code === "ENOENT") throw new Error(`${command} isn't installed.`);
    if (error.killed) throw new Error(`${command} didn't finish within ${timeoutMs / 60_000} min.`);
    const lines = String(error.stderr || error.message)
      .trim()
      .split("\n");
    throw new Error(lines.slice(-3).join(" "), { cause: error });
  });
  return stdout + stderr;
}

/**
 * @param argument makes the program print its version
 * @param pattern with the version as its first group
 * @returns null if the program doesn't run, or prints something else
 */
export async function versionOf(
  file: string,
  argument: string,
  pattern = /(\d+(?:\.\d+)+)/,
): Promise<string | null> {
  const output = await outputOf(file, [argument], { timeoutMs: 60_000 }).catch(() => "");
  return pattern.exec(output)?.[1] ?? null;
}
