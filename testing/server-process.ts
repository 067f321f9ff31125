import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { builtProgram } from "./built-program.ts";
import { keepLog, noteSecret } from "./evidence.ts";
import { reservePorts } from "./free-ports.ts";
import { makeTempFolder, registerChild, removeTempFolder } from "./leftovers.ts";
import { compileCache, nodeFlags } from "./node-flags.ts";
import { StopWaiting, waitFor } from "./wait-for.ts";

const projectFolder = path.join(path.dirname(fileURLToPath(import.meta.url)), "..");

export interface ServerProcess {
  /** `http://127.0.0.1:<port>` */
  readonly origin: string;
  readonly dataFolder: string;
  /** Its output so far, including the log. */
  output(): string;
  /** The session of the first administrator, for a Cookie header. */
  readonly cookie: string;
  stop(): Promise<void>;
  /** Ends it like stop, but keeps its data folder. */
  stopKeepingData(): Promise<void>;
  /** `kill -9`, and a new start at the same address. It doesn't wait for that start. */
  killAndStartAgain(): Promise<void>;
}

/**
 * Starts the built Snapkeep like `npm start` with its own data folder, and signs its first administrator in.
 * @throws if there is no build, so that tests can't pass without one.
 */
export async function startServerProcess(env: Record<string, string> = {}): Promise<ServerProcess> {
  const main = builtProgram("main");
  const block = await reservePorts(1);
  const dataFolder = makeTempFolder("snapkeep-server-");
  let output = "";
  function startChild(): ChildProcess {
    const started = spawn(process.execPath, [...nodeFlags, main], {
      cwd: projectFolder,
      stdio: ["ignore", "pipe", "pipe"],
      env: {
        ...compileCache,
        NODE_ENV: "production",
        SNAPKEEP_DATA: dataFolder,
        SNAPKEEP_PORT: String(block.ports[0]),
        // Tests send more requests than users. The limit has its own test.
        SNAPKEEP_REQUESTS_PER_MINUTE: "1000000",
        ...env,
      },
    });
    registerChild(started);
    for (const stream of [started.stdout, started.stderr]) {
      stream.setEncoding("utf8").on("data", (text: string) => {
        output += text;
        keepLog(text);
      });
    }
    return started;
  }
  let child = startChild();
  const stopKeepingData = async () => {
    await end(child);
    block.release();
  };
  const stop = async () => {
    await stopKeepingData();
    removeTempFolder(dataFolder);
  };
  const origin = `http://127.0.0.1:${block.ports[0]}`;
  try {
    const token = await setupTokenOf(child, () => output);
    return {
      origin,
      dataFolder,
      output: () => output,
      cookie: await setUp(origin, token),
      stop,
      stopKeepingData,
      async killAndStartAgain(): Promise<void> {
        await end(child, "SIGKILL");
        child = startChild();
      },
    };
  } catch (error) {
    await stop();
    throw error;
  }
}

const password = noteSecret("correct horse battery staple");

function setupTokenOf(child: ChildProcess, output: () => string): Promise<string> {
  return waitFor("the server to print its setup token", async () => {
    if (child.exitCode !== null)
      throw new StopWaiting(new Error(`The server ended: ${output().slice(-2_000)}`));
    return /^Setup token: (\S+)$/m.exec(output())?.[1] ?? null;
  });
}

async function setUp(origin: string, setupToken: string): Promise<string> {
  const answer = await fetch(`${origin}/api/v1/setup`, {
    method: "POST",
    headers: { Origin: origin },
    body: JSON.stringify({ setupToken: noteSecret(setupToken), username: "grace", password }),
  });
  if (answer.status !== 200) throw new Error(`The set-up answered ${answer.status}: ${await answer.text()}`);
  const pairs = answer.headers.getSetCookie().map((line) => line.split(";")[0] ?? "");
  for (const pair of pairs) noteSecret(decodeURIComponent(pair.slice(pair.indexOf("=") + 1)));
  return pairs.join("; ");
}

async function end(child: ChildProcess, signal: NodeJS.Signals = "SIGTERM"): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const gone = once(child, "exit");
  child.kill(signal);
  await gone;
}
