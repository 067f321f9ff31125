import { writeFileSync } from "node:fs";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { nextFreePort } from "../lib/port.mjs";
import { start } from "../lib/run.mjs";
import { lastLines } from "../lib/text.mjs";
import { Trouble } from "../lib/trouble.mjs";
import { timed } from "./commands.mjs";

const host = "127.0.0.1";
/** Above the ports of the stage's Snapkeep. */
const firstPort = 8800;

/**
 * Restores a folder without Snapkeep: loads the archive into a temporary Consul, exports the folder there, and imports
 * it into the datacenter.
 * @param {{ consulBinary: string, archive: string, prefix: string, address: string, folder: string }} options
 * `address` is that of the datacenter, and the export goes into `folder`.
 */
export async function restoreFolderByHand({ consulBinary, archive, prefix, address, folder }) {
  const runAt = (/** @type {string} */ at, /** @type {string[]} */ args) =>
    timed(consulBinary, args, { env: { CONSUL_HTTP_ADDR: at } });
  const file = path.join(folder, "folder.json");
  const agent = await startDevAgent(consulBinary);
  try {
    await runAt(agent.address, ["snapshot", "restore", archive]);
    writeFileSync(file, (await runAt(agent.address, ["kv", "export", prefix])).output);
    await runAt(address, ["kv", "import", `@${file}`]);
  } finally {
    await agent.stop();
  }
  return {};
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
    if (lastOutput !== null) throw new Trouble(`consul agent -dev ended.\n${lastLines(lastOutput, 10)}`);
    await sleep(10);
  }
  return { address, stop: () => agent.stop() };
}

/** @param {string[]} names */
async function choosePorts(names) {
  const chosen = [];
  for (const name of names) {
    const port = await nextFreePort((chosen.at(-1)?.port ?? firstPort) + 1, host);
    if (port === null) throw new Trouble(`No port after ${firstPort} is free.`);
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
