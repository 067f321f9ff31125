import { type ChildProcess, spawn } from "node:child_process";
import { AppError, type ErrorCode, errorTable } from "#core/kernel/errors.ts";
import { bundledProgram } from "../bundled-programs.ts";
import { registerChild, removeTempFolder } from "../leftovers.ts";
import { compileCache, nodeFlags } from "../node-flags.ts";
import { createAsk, listArchiveFiles, newDataFolder, type TestRuntimeOptions, testEnv } from "../runtime.ts";
import type { HoldPoint } from "./hold.ts";
import type { FromServer, ToServer } from "./killable-messages.ts";

const outputCharsMax = 256 * 1024;

export interface KillableServerOptions extends Omit<TestRuntimeOptions, "clock" | "aroundStore"> {
  /** A program with arguments that starts node: `prlimit`, `unshare` and similar. */
  startedBy?: string[];
  /** How far its clock is ahead of the host's. */
  aheadMs?: number;
}

export type KillableServer = Awaited<ReturnType<typeof startKillableServer>>;

/**
 * Snapkeep in a separate process, with its HTTP server but without Next. A test can pause it at a step of the archive
 * store and kill it there.
 */
export async function startKillableServer(options: KillableServerOptions) {
  const dataFolder = options.dataFolder ?? newDataFolder();
  const line = new ServerLine(await bundledProgram("killable-entry"), options, dataFolder);
  const { origin, cookie, user } = await line.ready;
  return {
    dataFolder,
    pid: line.pid,
    origin,
    cookie,
    user,
    ...createAsk((name, caller, input) => line.order({ kind: "execute", name, caller, input })),
    archiveFiles: () => listArchiveFiles(dataFolder),
    /** The last 256 KB of its output, which is its log. */
    output: () => line.output,
    /** Pauses the next operation at this step of the archive store permanently. */
    holdNext: (point: HoldPoint) => line.hold(point),
    /** Ends it like a power cut and waits for it. Its data folder stays. */
    kill: () => line.end("SIGKILL"),
    /** Applies retention. Resolves when that is done. */
    sweep: () => line.order({ kind: "sweep" }),
    /** Resolves when all destinations have ended their round. */
    copy: () => line.order({ kind: "copy" }),
    /** Looks for alerts, and sends them. */
    watch: () => line.order({ kind: "watch" }),
    signIn: () => line.order({ kind: "signIn" }),
    /** Stops it gracefully. */
    async stop(): Promise<void> {
      await line.order({ kind: "stop" });
      await line.end("SIGKILL");
    },
    removeData: () => removeTempFolder(dataFolder),
  };
}

type Order = ToServer extends infer One ? (One extends ToServer ? Omit<One, "call"> : never) : never;
type Waiting = { resolve(value: unknown): void; reject(error: Error): void };

/** The connection to a server process. */
class ServerLine {
  readonly ready: Promise<Extract<FromServer, { kind: "ready" }>>;
  output = "";
  readonly #child: ChildProcess;
  #calls = 0;
  readonly #waiting = new Map<number, Waiting>();
  readonly #holds = new Map<number, () => void>();

  constructor(program: string, options: KillableServerOptions, dataFolder: string) {
    const node = [process.execPath, ...nodeFlags, program];
    const [command = process.execPath, ...args] = [...(options.startedBy ?? []), ...node];
    const child: ChildProcess = spawn(command, args, {
      env: {
        // Another user, or a process with limits, may be unable to write the cache.
        ...(options.startedBy === undefined && compileCache),
        NODE_ENV: "test",
        PATH: process.env.PATH,
        CLOCK_AHEAD_MS: String(options.aheadMs ?? 0),
        ...testEnv(options, dataFolder),
      },
      stdio: ["ignore", "pipe", "pipe", "ipc"],
    });
    this.#child = child;
    registerChild(child);
    for (const stream of [child.stdout, child.stderr]) {
      stream?.setEncoding("utf8").on("data", (text: string) => {
        this.output = (this.output + text).slice(-outputCharsMax);
      });
    }
    this.ready = new Promise((resolve, reject) => {
      child.on("error", reject);
      child.once("exit", () => {
        reject(new Error(`The server process ended before it was ready.\n${this.output}`));
        for (const waiting of this.#waiting.values()) waiting.reject(new Error("The server process ended."));
      });
      child.on("message", (message: FromServer) => {
        if (message.kind === "ready") resolve(message);
        else if (message.kind === "failed") reject(new Error(message.text));
        else this.#hear(message);
      });
    });
  }

  get pid(): number {
    return this.#child.pid ?? 0;
  }

  order(order: Order): Promise<unknown> {
    this.#calls += 1;
    const call = this.#calls;
    return new Promise((resolve, reject) => {
      this.#waiting.set(call, { resolve, reject });
      this.#child.send({ ...order, call });
    });
  }

  async hold(point: HoldPoint): Promise<{ reached: Promise<void> }> {
    const call = this.#calls + 1;
    const reached = new Promise<void>((resolve) => this.#holds.set(call, resolve));
    await this.order({ kind: "hold", point });
    return { reached };
  }

  async end(signal: NodeJS.Signals): Promise<void> {
    const child = this.#child;
    if (child.exitCode !== null || child.signalCode !== null) return;
    const gone = new Promise<void>((resolve) => child.once("exit", () => resolve()));
    child.kill(signal);
    await gone;
  }

  #hear(message: Exclude<FromServer, { kind: "ready" | "failed" }>): void {
    if (message.kind === "reached") {
      this.#holds.get(message.call)?.();
      return;
    }
    const waiting = this.#waiting.get(message.call);
    this.#waiting.delete(message.call);
    if (message.kind === "answer") waiting?.resolve(message.output);
    else {
      // Only the log has the cause of an internal error.
      const cause = message.code === "internal" ? this.output.slice(-4_000) : undefined;
      waiting?.reject(new AppError(toCode(message.code), message.text, { cause }));
    }
  }
}

function toCode(text: string): ErrorCode {
  return (Object.keys(errorTable) as ErrorCode[]).find((code) => code === text) ?? "internal";
}
