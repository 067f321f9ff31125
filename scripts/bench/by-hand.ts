import { writeFileSync } from "node:fs";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { findNextFreePort } from "../lib/port.ts";
import { start } from "../lib/run.ts";
import { ScriptError } from "../lib/script-error.ts";
import { takeLastLines } from "../lib/text.ts";
import { type TimedCommand, timeCommand } from "./commands.ts";

type Source = { consulBinary: string; archive: string };
type DevAgent = AsyncDisposable & { address: string };

const host = "127.0.0.1";
/** Above the ports of the stage's Snapkeep. */
const firstPort = 8800;

/**
 * Restores a folder without Snapkeep: loads the archive into a temporary Consul, exports the folder there, and imports
 * it into the datacenter.
 *
 * `address` is that of the datacenter, and the export goes into `folder`.
 */
export async function restoreFolderByHand({
  consulBinary,
  archive,
  prefix,
  address,
  folder,
}: Source & { prefix: string; address: string; folder: string }): Promise<object> {
  const file = path.join(folder, "folder.json");
  await using agent = await startDevAgent(consulBinary);
  await runConsul(consulBinary, agent.address, ["snapshot", "restore", archive]);
  writeFileSync(file, (await runConsul(consulBinary, agent.address, ["kv", "export", prefix])).output);
  await runConsul(consulBinary, address, ["kv", "import", `@${file}`]);
  return {};
}

/** Reads an earlier value without Snapkeep. The time ends before the temporary Consul is stopped. */
export async function readValueByHand({
  consulBinary,
  archive,
  key,
}: Source & { key: string }): Promise<{ values: string[]; ms: number }> {
  const startedAt = performance.now();
  await using agent = await startDevAgent(consulBinary);
  await runConsul(consulBinary, agent.address, ["snapshot", "restore", archive]);
  const { output } = await runConsul(consulBinary, agent.address, ["kv", "get", key]);
  return { values: [output.trim()], ms: performance.now() - startedAt };
}

const runConsul = (consulBinary: string, address: string, args: string[]): Promise<TimedCommand> =>
  timeCommand(consulBinary, args, { env: { CONSUL_HTTP_ADDR: address } });

/** Resolves as soon as the agent is its own leader. It only logs errors, because the default level would slow it down. */
async function startDevAgent(consulBinary: string): Promise<DevAgent> {
  const ports = await choosePorts(["http", "server", "serf-lan", "serf-wan"]);
  const agent = start(consulBinary, [
    ...["agent", "-dev", "-log-level=err", "-dns-port=-1", "-grpc-port=-1"],
    ...ports.map(({ name, port }) => `-${name}-port=${port}`),
  ]);
  const address = `http://${host}:${ports[0]?.port}`;
  let lastOutput: string | null = null;
  void agent.ended.then(({ output }) => {
    lastOutput = output;
  });
  while (!(await hasLeader(address))) {
    if (lastOutput !== null)
      throw new ScriptError(`consul agent -dev ended.\n${takeLastLines(lastOutput, 10)}`);
    await sleep(10);
  }
  return { address, [Symbol.asyncDispose]: () => agent.stop() };
}

async function choosePorts(names: string[]): Promise<{ name: string; port: number }[]> {
  const chosen: { name: string; port: number }[] = [];
  for (const name of names) {
    const port = await findNextFreePort((chosen.at(-1)?.port ?? firstPort) + 1, host);
    if (port === null) throw new ScriptError(`No port after ${firstPort} is free.`);
    chosen.push({ name, port });
  }
  return chosen;
}

const hasLeader = (address: string): Promise<boolean> =>
  fetch(`${address}/v1/status/leader`).then(
    async (response) => (await response.json()) !== "",
    () => false,
  );
