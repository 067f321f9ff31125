import { type ChildProcess, spawn } from "node:child_process";
import { chownSync } from "node:fs";
import { request } from "@playwright/test";
import { builtProgram } from "#testing/built-program.ts";
import { keepLog, noteSecret } from "#testing/evidence.ts";
import { reservePorts } from "#testing/free-ports.ts";
import { makeTempFolder, registerChild, removeTempFolder } from "#testing/leftovers.ts";
import { nodeFlags } from "#testing/node-flags.ts";
import { waitFor } from "#testing/wait-for.ts";

/** The real, built Snapkeep in a process of its own, with a fresh data folder. */
export type Snapkeep = {
  baseUrl: string;
  dataFolder: string;
  setupToken: string;
  setupLink: string;
  /** Restarts it with the same data and address. */
  restart(whileStopped?: () => void | Promise<void>): Promise<void>;
  stop(): Promise<void>;
};

/** The program for Node with its arguments, and the user to run it as, if not the current one. */
type Program = { args: string[]; uid?: number };

/**
 * @param env CONSUL_HTTP_* and other variables.
 * @param own a base URL on this host, if the test must know it in advance.
 */
export async function startSnapkeep(
  env: Record<string, string> = {},
  own?: string,
  { args, uid }: Program = { args: [builtProgram("main")] },
): Promise<Snapkeep> {
  const dataFolder = makeTempFolder("snapkeep-e2e-");
  if (uid !== undefined) chownSync(dataFolder, uid, uid);
  const reserved = own === undefined ? await reservePorts(1) : null;
  const baseUrl = own ?? `http://127.0.0.1:${reserved?.ports[0] ?? 0}`;
  const begin = () => {
    const started = spawn(process.execPath, [...nodeFlags, ...args], {
      ...(uid === undefined ? {} : { uid, gid: uid }),
      env: {
        ...withoutConsul(process.env),
        ...env,
        NODE_ENV: "production",
        SNAPKEEP_DATA: dataFolder,
        SNAPKEEP_PORT: new URL(baseUrl).port,
        ...(own === undefined ? {} : { SNAPKEEP_BASE_URL: own }),
        SNAPKEEP_LOG_LEVEL: "warn",
      },
      stdio: ["ignore", "pipe", "pipe"],
    });
    registerChild(started);
    return started;
  };
  let child = begin();
  const output = await untilReady(child);
  return {
    baseUrl,
    dataFolder,
    setupLink: /Setup link: (\S+)/.exec(output)?.[1] ?? "",
    setupToken: /Setup token: (\S+)/.exec(output)?.[1] ?? "",
    restart: async (whileStopped) => {
      await end(child);
      await whileStopped?.();
      child = begin();
      child.stdout?.on("data", (chunk: Buffer) => keepLog(chunk.toString()));
      await waitFor("it to answer again", async () => ((await fetch(`${baseUrl}/healthz`)).ok ? true : null));
    },
    stop: async () => {
      await end(child);
      removeTempFolder(dataFolder);
      reserved?.release();
    },
  };
}

function withoutConsul(env: NodeJS.ProcessEnv): Record<string, string | undefined> {
  return Object.fromEntries(Object.entries(env).filter(([name]) => !/^(?:CONSUL|SNAPKEEP)_/.test(name)));
}

function untilReady(child: ChildProcess): Promise<string> {
  return new Promise((resolve, reject) => {
    let output = "";
    let ready = false;
    const read = (chunk: Buffer) => {
      output += chunk.toString();
      keepLog(chunk.toString());
      // The token is the last line that a first start prints.
      if (!ready && output.includes("Setup token:")) {
        ready = true;
        resolve(output);
      }
    };
    child.stdout?.on("data", read);
    child.stderr?.on("data", read);
    child.once("exit", (code) => reject(new Error(`Snapkeep ended with ${code}:\n${output}`)));
    setTimeout(
      () => reject(new Error(`Snapkeep isn't ready after five minutes:\n${output}`)),
      300_000,
    ).unref();
  });
}

async function end(child: ChildProcess): Promise<void> {
  const ended = new Promise((resolve) => child.once("exit", resolve));
  if (child.exitCode === null && child.signalCode === null) {
    child.kill("SIGTERM");
    await ended;
  }
}

export const admin = { username: "ops-primary", password: noteSecret("a long pass phrase for tests") };

/**
 * Creates the administrator through the JSON API.
 * @param proxy the credentials for a proxy in front.
 * @returns the state of a signed-in browser.
 */
export async function signUp(snapkeep: Snapkeep, proxy?: { username: string; password: string }) {
  const api = await request.newContext({
    ...(proxy === undefined ? {} : { httpCredentials: proxy }),
    baseURL: snapkeep.baseUrl,
    extraHTTPHeaders: { origin: snapkeep.baseUrl },
  });
  const answer = await api.post("/api/v1/setup", { data: { setupToken: snapkeep.setupToken, ...admin } });
  if (!answer.ok()) throw new Error(`setup answered ${answer.status()}: ${await answer.text()}`);
  const state = await api.storageState();
  await api.dispose();
  return state;
}
