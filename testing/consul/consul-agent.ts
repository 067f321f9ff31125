import { type ChildProcess, execFile, execFileSync, spawn } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { findConsul } from "#testing/consul-binary.mjs";
import { findOnPath } from "#testing/programs/commands.ts";
import { askConsul } from "../consul-http.ts";
import { reservePorts } from "../free-ports.ts";
import { makeTempFolder, registerChild, removeTempFolder } from "../leftovers.ts";
import { StopWaiting, waitFor } from "../wait-for.ts";
import { type AgentConfigInput, type ConsulPorts, toAgentConfig } from "./consul-config.ts";

const logCharsMax = 256 * 1024;

export interface ConsulAgent {
  readonly name: string;
  readonly datacenter: string;
  /** `http://127.0.0.1:<port>`, also available with TLS. */
  readonly httpAddress: string;
  /** `https://127.0.0.1:<port>`, null without TLS. */
  readonly httpsAddress: string | null;
  /** `<address>:<port>` of Raft and RPC, the form in which Consul names the leader and the peers. */
  readonly serverAddress: string;
  readonly ports: ConsulPorts;
  readonly version: string;
  readonly dataFolder: string;
  /** The agent's TMPDIR, where a server writes an archive before its first byte is sent. */
  readonly tmpFolder: string;
  isRunning(): boolean;
  /** The process ID of the running agent, or null. */
  pid(): number | null;
  /** The last 256 KB of the agent's output, across restarts. */
  log(): string;
  /** Ends the agent and waits for it. Its data folder stays. Default: SIGKILL. */
  kill(signal?: "SIGKILL" | "SIGTERM" | "SIGINT"): Promise<void>;
  /** Pauses the process (SIGSTOP): connections stay open without a response. */
  pause(): Promise<void>;
  resume(): void;
  /** Starts the agent again on the same ports and data folder; resolves when its HTTP API answers. */
  restart(): Promise<void>;
  /** Kills the agent, removes its data folder and gives its ports back. */
  stop(): Promise<void>;
}

export type AgentOptions = Omit<AgentConfigInput, "consulVersion" | "ports" | "dataFolder">;

/** Another process took a port between the check and the agent's start. Try again with other ports. */
export class PortTakenError extends Error {}

export interface ReservedAgent {
  ports: ConsulPorts;
  releasePorts(): void;
}

/** Ports are reserved first, because the servers of a cluster need each other's in their configuration. */
export async function reserveAgent(): Promise<ReservedAgent> {
  const block = await reservePorts(5);
  const [http = 0, https = 0, server = 0, serfLan = 0, serfWan = 0] = block.ports;
  return { ports: { http, https, server, serfLan, serfWan }, releasePorts: block.release };
}

let binaryOfAll: ReturnType<typeof findConsul> | null = null;

/** Only searched once per process, because each search runs the binary. */
function findBinary(): ReturnType<typeof findConsul> {
  binaryOfAll ??= findConsul({ fetch: true });
  return binaryOfAll;
}

/**
 * Starts a real agent and waits until its HTTP API responds, which says nothing about a leader.
 *
 * @throws {PortTakenError} if another process took a port.
 */
export async function startAgent(reserved: ReservedAgent, options: AgentOptions): Promise<ConsulAgent> {
  const binary = await findBinary();
  const folder = makeTempFolder("snapkeep-consul-");
  const process_ = new AgentProcess(binary.path, folder, options, {
    consulVersion: binary.version,
    ports: reserved.ports,
  });
  const stop = async () => {
    await process_.end("SIGKILL");
    removeTempFolder(folder);
    reserved.releasePorts();
  };
  try {
    await process_.begin();
  } catch (error) {
    await stop();
    throw error;
  }
  return {
    name: options.name,
    datacenter: options.datacenter,
    httpAddress: `http://127.0.0.1:${reserved.ports.http}`,
    httpsAddress: options.tls === null ? null : `https://127.0.0.1:${reserved.ports.https}`,
    serverAddress: `${options.address}:${reserved.ports.server}`,
    ports: reserved.ports,
    version: binary.version,
    dataFolder: process_.dataFolder,
    tmpFolder: process_.tmpFolder,
    isRunning: () => process_.isRunning(),
    pid: () => process_.pid(),
    log: () => process_.log,
    kill: (signal = "SIGKILL") => process_.end(signal),
    pause: () => process_.pause(),
    resume: () => process_.signal("SIGCONT"),
    restart: async () => {
      await process_.end("SIGKILL");
      await process_.begin();
    },
    stop,
  };
}

/** True after all threads of the process have stopped. Only Linux lists threads; elsewhere, `ps` is used. */
function isStopped(pid: number): boolean {
  if (process.platform !== "linux") {
    return execFileSync("ps", ["-o", "state=", "-p", String(pid)], { encoding: "utf8" }).startsWith("T");
  }
  return readdirSync(`/proc/${pid}/task`).every((thread) =>
    /^State:\s+T/m.test(readFileSync(`/proc/${pid}/task/${thread}/status`, "utf8")),
  );
}

let deathTie: Promise<string[]> | null = null;

/**
 * On Linux, a child can be tied to its parent's death, even by a SIGKILL that no handler sees. Returns the start of the
 * command, or nothing if util-linux's setpriv is missing.
 */
function diesWithParent(): Promise<string[]> {
  deathTie ??= (async () => {
    const setpriv = process.platform === "linux" ? findOnPath(["setpriv"]) : null;
    if (setpriv === null) return [];
    const words = [setpriv, "--pdeathsig", "KILL", "--"];
    // Busybox's setpriv doesn't support the option, so it is tested once.
    const works = await new Promise<boolean>((resolve) => {
      execFile(setpriv, [...words.slice(1), process.execPath, "--version"], (error) =>
        resolve(error === null),
      );
    });
    return works ? words : [];
  })();
  return deathTie;
}

/** The operating system's side of an agent: its files, its process, its output. */
class AgentProcess {
  readonly dataFolder: string;
  readonly tmpFolder: string;
  log = "";
  #child: ChildProcess | null = null;
  readonly #binary: string;
  readonly #configFile: string;
  readonly #isDev: boolean;
  readonly #httpAddress: string;
  readonly #name: string;

  constructor(
    binary: string,
    folder: string,
    options: AgentOptions,
    machine: { consulVersion: string; ports: ConsulPorts },
  ) {
    this.#binary = binary;
    this.#name = options.name;
    this.#isDev = options.mode === "dev";
    this.#httpAddress = `http://127.0.0.1:${machine.ports.http}`;
    this.dataFolder = path.join(folder, "data");
    this.tmpFolder = path.join(folder, "tmp");
    this.#configFile = path.join(folder, "agent.json");
    mkdirSync(this.dataFolder);
    mkdirSync(this.tmpFolder);
    const config = toAgentConfig({ ...options, ...machine, dataFolder: this.dataFolder });
    writeFileSync(this.#configFile, JSON.stringify(config, null, 2));
  }

  isRunning(): boolean {
    return this.pid() !== null;
  }

  pid(): number | null {
    const child = this.#child;
    return child !== null && child.exitCode === null && child.signalCode === null
      ? (child.pid ?? null)
      : null;
  }

  signal(signal: NodeJS.Signals): void {
    this.#child?.kill(signal);
  }

  async pause(): Promise<void> {
    const pid = this.pid();
    if (pid === null) throw new Error(`${this.#name} is not running.`);
    this.signal("SIGSTOP");
    // The threads stop one by one, and a running one can still respond.
    await waitFor(`${this.#name} to stop`, async () => (isStopped(pid) ? true : null), { intervalMs: 5 });
  }

  async begin(): Promise<void> {
    const logStart = this.log.length;
    const [command, ...leading] = [...(await diesWithParent()), this.#binary];
    const child = spawn(
      command ?? this.#binary,
      [...leading, "agent", ...(this.#isDev ? ["-dev"] : []), `-config-file=${this.#configFile}`],
      // The environment is nearly empty, because the agent must not see the developer's CONSUL_* variables.
      // With one thread, Go spends less time looking for work, which other tests need.
      {
        env: { NODE_ENV: "test", TMPDIR: this.tmpFolder, GOGC: process.env.GOGC, GOMAXPROCS: "1" },
        stdio: ["ignore", "pipe", "pipe"],
        detached: false,
      },
    );
    this.#child = child;
    registerChild(child);
    child.on("error", (error) => this.#keep(`${error.message}\n`));
    child.stdout?.setEncoding("utf8").on("data", (text: string) => this.#keep(text));
    child.stderr?.setEncoding("utf8").on("data", (text: string) => this.#keep(text));
    await waitFor(`the HTTP API of ${this.#name}`, async () => {
      if (!this.isRunning()) throw new StopWaiting(this.#deathError(logStart));
      const answer = await askConsul(
        { httpAddress: this.#httpAddress },
        "GET",
        "/v1/status/leader",
        undefined,
        2_000,
      );
      return answer.status > 0 ? true : null;
    });
  }

  async end(signal: NodeJS.Signals): Promise<void> {
    const child = this.#child;
    if (child === null || !this.isRunning()) return;
    const gone = new Promise<void>((resolve) => child.once("exit", () => resolve()));
    child.kill(signal);
    // A paused process only reacts to SIGKILL until it is resumed.
    if (signal !== "SIGKILL") child.kill("SIGCONT");
    await gone;
  }

  #keep(text: string): void {
    this.log = (this.log + text).slice(-logCharsMax);
  }

  #deathError(logStart: number): Error {
    const words = this.log.slice(Math.min(logStart, this.log.length));
    const text = `Consul agent ${this.#name} ended before it answered: ${words.trim().split("\n").slice(-5).join("\n")}`;
    return words.includes("address already in use") ? new PortTakenError(text) : new Error(text);
  }
}
