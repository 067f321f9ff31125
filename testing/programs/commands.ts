// @ts-nocheck
// The files of this folder run before any package is installed, so they only use Node's own modules.
import { execFile } from "node:child_process";
import { accessSync, constants } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";

const execute = promisify(execFile);

/**
 * Finds the first of these commands on the PATH.
 *
 * @param {string[]} names
 * @returns {string | null}
 */
export function findOnPath(names) {
  const folders = (process.env.PATH ?? "").split(path.delimiter).filter((folder) => folder !== "");
  return names.flatMap((name) => folders.map((folder) => path.join(folder, name))).find(isExecutable) ?? null;
}

/** @param {string} file */
function isExecutable(file) {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/**
 * @param {string} command
 * @param {string[]} args
 * @param {{ cwd?: string, env?: Record<string, string>, timeoutMs?: number }} [options]
 * @returns {Promise<string>} what the command has printed on both streams
 * @throws {Error} with one line that names the cause.
 */
export async function outputOf(command, args, { cwd, env, timeoutMs = 15 * 60_000 } = {}) {
  try {
    const { stdout, stderr } = await execute(command, args, {
      cwd,
      env: { ...process.env, ...env },
      timeout: timeoutMs,
      maxBuffer: 16 * 1024 * 1024,
    });
    return stdout + stderr;
  } catch (error) {
    if (error.code === "ENOENT") throw new Error(`${command} isn't installed.`);
    if (error.killed) throw new Error(`${command} didn't finish within ${timeoutMs / 60_000} min.`);
    const lines = (error.stderr || error.message).trim().split("\n");
    throw new Error(lines.slice(-3).join(" "), { cause: error });
  }
}

/**
 * @param {string} file
 * @param {string} argument makes the program print its version
 * @param {RegExp} [pattern] with the version as its first group
 * @returns {Promise<string | null>} null if the program doesn't run, or prints something else
 */
export async function versionOf(file, argument, pattern = /(\d+(?:\.\d+)+)/) {
  const output = await outputOf(file, [argument], { timeoutMs: 60_000 }).catch(() => "");
  return pattern.exec(output)?.[1] ?? null;
}
