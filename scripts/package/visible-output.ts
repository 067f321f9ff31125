import { openSync, writeSync } from "node:fs";
import type { ProgressStream } from "../lib/say.ts";

/**
 * Where the user sees progress. npm hides the output of a build from git unless it fails, so the lines go to the
 * terminal directly. Otherwise they go to stderr, because `npm pack` prints its result on stdout.
 */
export function openVisibleOutput(): ProgressStream {
  if (process.stderr.isTTY || process.env.npm_command !== "install") return process.stderr;
  try {
    const terminal = openSync("/dev/tty", "w");
    // Each line replaces npm's spinner.
    return { write: (text) => writeSync(terminal, `\r\u001b[K${text}`) };
  } catch {
    return process.stderr;
  }
}
