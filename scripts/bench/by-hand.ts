// @ts-nocheck
import { writeFileSync } from "node:fs";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { findNextFreePort } from "../lib/port.ts";
import { start } from "../lib/run.ts";
import { ScriptError } from "../lib/script-error.ts";
import { takeLastLines } from "../lib/text.ts";
import { timeCommand } from "./commands.ts";

const host = "127.0.0.1";
/** Above the ports of the stage's Snapkeep. */
const firstPort = 8800;

/**
 * Restores a folder without Snapkeep: loads the archive into a temporary Consul, exports the folder there, and imports
 * it into the datacenter.
 * @param {{ consulBinary: string, archive: string, prefix: string, address: string, folder: string }} options
 * `address` is that of the datacenter, and the export goes into `folder`.
 */
export function restoreFolderByHand({ consulBinary, archive, prefix, address, folder }) {
  const file = path.join(folder, "folder.json");
  return withLoadedArchive(consulBinary, archive, async (loadedAt) => {
    writeFileSync(file, (await runConsul(consulBinary, loadedAt, ["kv", "export", prefix])).output);
    await runConsul(consulBinary, address, ["kv", "import", `@${file}`]);
    return {};
  });
}

/**
 * Reads an earlier value without Snapkeep. The time ends before the temporary Consul is stopped.
 * @param {{ consulBinary: string, archive: string, key: string }} options
 */
export function readValueByHand({ consulBinary, archive, key }) {
  const startedAt = performance.now();
  return withLoadedArchive(consulBinary, archive, async (loadedAt) => {
    const { output } = await runConsul(consulBinary, loadedAt, ["kv", "get", key]);
    return { values: [output.trim()], ms: performance.now() - startedAt };
  });
}

/** @type {(consulBinary: string, address: string, args: string[]) => ReturnType<typeof timeCommand>} */
const runConsul = (consulBinary, address, args) =>
  timeCommand(consulBinary, args, { env: { CONSUL_HTTP_ADDR: address } });

/**
 * @template Result
 * @param {string} consulBinary
 * @param {string} archive
 * @param {(address: string) => Promise<Result>} work
 */
async function withLoadedArchive(consulBinary, archive, work) {
  const agent = await startDevAgent(consulBinary);
  try {
    await runConsul(consulBinary, agent.address, ["snapshot", "restore", archive]);
    return await work(agent.address);
  } finally {
    await agent.stop();
  }
}

/**
 * Resolves as soon as the agent is its own leader. It only logs errors, because the default level would slow it down.
 * @param {string} consulBinary
 */
async function startDevAgent(consulBinary) {
  const ports = await choosePorts(["http", "server", "serf-lan", "serf-wan"]);
  const agent = start(consulBinary, [
    ...["agent", "-dev", "-log-level=err", "-dns-port=-1", "-grpc-port=-1"],
    ...ports.map(({ name, port }) => `-${name}-port=${port}`),
  ]);
  const address = `http://${host}:${ports[0].port}`;
  let lastOutput = null;
  void agent.ended.then(({ output }) => {
    lastOutput = output;
  });
  while (!(await hasLeader(address))) {
    if (lastOutput !== null)
      throw new ScriptError(`consul agent -dev ended.\n${takeLastLines(lastOutput, 10)}`);
    await sleep(10);
  }
  return { address, stop: () => agent.stop() };
}

/** @param {string[]} names */
async function choosePorts(names) {
  const chosen = [];
  for (const name of names) {
    const port = await findNextFreePort((chosen.at(-1)?.port ?? firstPort) + 1, host);
    if (port === null) throw new ScriptError(`No port after ${firstPort} is free.`);
    chosen.push({ name, port });
  }
  return chosen;
}

/** @param {string} address */
const hasLeader = (address) =>
  fetch(`${address}/v1/status/leader`).then(
    async (response) => (await response.json()) !== "",
    () => false,
  );
