import { type ChildProcess, type StdioOptions, spawn } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { stripVTControlCharacters } from "node:util";
import { repoRoot } from "./paths.ts";
import { countProcessorTime } from "./processor-time.ts";

/** Variables for a command. `undefined` removes an inherited one. */
export type Variables = Record<string, string | undefined>;
export type RunOptions = {
  cwd?: string;
  env?: Variables;
  /** Gets each line without colors. */
  onLine?: (line: string, stream: "stdout" | "stderr") => void;
  ipc?: boolean;
  /** The command writes directly to our output, and nothing is recorded. */
  show?: boolean;
};
/** `output` has the last 4 MB of both streams. A command that can't be started has code 127. */
export type CommandEnd = { code: number | null; signal: NodeJS.Signals | null; output: string };
type StopOptions = { signal?: NodeJS.Signals; graceMs?: number };
export type RunningCommand = {
  child: ChildProcess;
  ended: Promise<CommandEnd>;
  /** Ends the whole group. */
  stop: (options?: StopOptions) => Promise<void>;
};

const isPosix = process.platform !== "win32";
const outputCharsMax = 4 * 1024 * 1024;
const running = new Set<RunningCommand>();

/** Signals a whole process group, including all children. @returns whether it existed. */
function signalGroup(child: ChildProcess, signal: NodeJS.Signals): boolean {
  if (child.pid === undefined) return false;
  try {
    return process.kill(isPosix ? -child.pid : child.pid, signal);
  } catch {
    return false;
  }
}

/** Splits a stream of text into lines. `flush` returns the text after the last line break. */
export function createLineSplitter(onLine: (line: string) => void) {
  let rest = "";
  return {
    push(text: string): void {
      const lines = (rest + text).split(/\r?\n/);
      rest = lines.pop() ?? "";
      for (const line of lines) onLine(line);
    },
    flush(): void {
      if (rest !== "") onLine(rest);
      rest = "";
    },
  };
}

/** Resolves with the exit code when the child and its whole group have ended. Never rejects. */
function waitForEnd(child: ChildProcess, output: { text: string }): Promise<CommandEnd> {
  return new Promise((resolve) => {
    child.once("error", (error) => {
      output.text += `${error.message}\n`;
      if (child.pid === undefined) resolve({ code: 127, signal: null, output: output.text });
    });
    child.once("exit", (code, signal) => {
      signalGroup(child, "SIGKILL");
      const finish = () => resolve({ code, signal, output: output.text.slice(-outputCharsMax) });
      // A process outside of the group can keep the pipes open, which must not block this one.
      setTimeout(finish, 2_000).unref();
      child.once("close", finish);
    });
  });
}

/** Starts a command in its own process group, without standard input. */
export function start(command: string, args: string[] = [], options: RunOptions = {}): RunningCommand {
  const { cwd = repoRoot, env = {}, onLine, ipc = false, show = false } = options;
  const stream = show ? "inherit" : "pipe";
  const stdio: StdioOptions = ipc ? ["ignore", stream, stream, "ipc"] : ["ignore", stream, stream];
  const child = spawn(command, args, { cwd, env: { ...process.env, ...env }, stdio, detached: isPosix });
  countProcessorTime(child);
  const output = { text: "" };
  for (const name of show ? [] : (["stdout", "stderr"] as const)) {
    const splitter = createLineSplitter((painted) => {
      const line = stripVTControlCharacters(painted);
      output.text += `${line}\n`;
      // Only cut occasionally, because each cut copies the whole text.
      if (output.text.length > 2 * outputCharsMax) output.text = output.text.slice(-outputCharsMax);
      onLine?.(line, name);
    });
    child[name]?.setEncoding("utf8").on("data", splitter.push).on("end", splitter.flush);
  }
  const ended = waitForEnd(child, output);
  const handle: RunningCommand = { child, ended, stop: (options) => stopGroup(child, ended, options) };
  running.add(handle);
  if (ending === null) endOnSignals(() => stopAll({ graceMs: 3_000 }));
  void ended.then(() => running.delete(handle));
  return handle;
}

/** Runs a command to its end. */
export function run(command: string, args?: string[], options?: RunOptions): Promise<CommandEnd> {
  return start(command, args, options).ended;
}

/** Runs Node with a file of the checkout or its packages. */
export function runNode(args: string[], options?: RunOptions): Promise<CommandEnd> {
  return run(process.execPath, args, options);
}

/** Asks a group to end, and kills it after a timeout. */
async function stopGroup(
  child: ChildProcess,
  ended: Promise<CommandEnd>,
  { signal = "SIGTERM", graceMs = 8_000 }: StopOptions = {},
): Promise<void> {
  signalGroup(child, signal);
  const late = sleep(graceMs, "late", { ref: false });
  if ((await Promise.race([ended, late])) === "late") signalGroup(child, "SIGKILL");
  await ended;
}

/** Ends everything that `start` began and that still runs. */
export async function stopAll(options?: StopOptions): Promise<void> {
  await Promise.all([...running].map((handle) => handle.stop(options)));
}

// The last resort for every exit of this process, except after SIGKILL.
process.on("exit", () => {
  for (const { child } of running) signalGroup(child, "SIGKILL");
});

const signalCodes = { SIGINT: 130, SIGTERM: 143, SIGHUP: 129 };
let ending: { cleanUp: () => unknown; code?: number; hasBegun: boolean } | null = null;
let parentWatch: NodeJS.Timeout | undefined;

async function end(signal: keyof typeof signalCodes): Promise<void> {
  if (ending === null) return;
  const { cleanUp, code, hasBegun } = ending;
  // Later signals are ignored: npm repeats the Ctrl-C that the terminal sent to us as well.
  if (hasBegun) return;
  ending.hasBegun = true;
  try {
    await cleanUp();
  } finally {
    process.exit(code ?? signalCodes[signal]);
  }
}

/**
 * Runs `cleanUp` once at the first Ctrl-C, kill or closed terminal, and then ends the process. Commands from `start`
 * have their own groups and don't get these signals, so they are stopped here even without a caller's `cleanUp`.
 */
export function endOnSignals(cleanUp: () => unknown, { code }: { code?: number } = {}): void {
  const isFirst = ending === null;
  ending = { cleanUp, code, hasBegun: false };
  if (!isFirst) return;
  for (const signal of Object.keys(signalCodes)) process.on(signal, end);
  watchNpm();
}

/** npm only forwards two signals. If another one ends it, this process must end, too. */
function watchNpm(): void {
  if (!process.env.npm_lifecycle_event) return;
  const npm = process.ppid;
  parentWatch = setInterval(() => {
    if (process.ppid !== npm) void end("SIGHUP");
  }, 1_000).unref();
}

/** Removes the signal handlers, for code with its own shutdown. */
export function leaveSignals(): void {
  ending = null;
  clearInterval(parentWatch);
  for (const signal of Object.keys(signalCodes)) process.off(signal, end);
}
