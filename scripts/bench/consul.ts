/**
 * The Consul of one stage: a single server with its state on disk, filled according to the arguments. Runs as a child
 * of scripts/bench.ts, sends it its address, and ends with it.
 */

import { execFile } from "node:child_process";
import { existsSync, renameSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { inParallel, seedBigValues } from "../../testing/consul/consul-seed.ts";
import { startConsulServer } from "../../testing/consul-cluster.ts";
import { type ConsulTarget, callConsul, fetchArchive } from "../../testing/consul-http.ts";
import { seedBytes } from "../../testing/data/seed-bytes.ts";
import { toErrorText } from "../../testing/programs/error-details.ts";
import { keysPerFolder, seedUsualState } from "./usual-state.ts";

const [kind = "usual", keyCount = "200"] = process.argv.slice(2);
const valueBytes = 500_000;

/** Seeds incompressible values, so that the archive is as large as the state. */
async function seedNoise(client: ConsulTarget, keys: number): Promise<void> {
  const numbers = Array.from({ length: keys }, (_, index) => index);
  await inParallel(numbers, 4, (index) =>
    callConsul(client, "PUT", `/v1/kv/noise/${index}`, seedBytes(`noise/${index}`, valueBytes)),
  );
}

async function seed(client: ConsulTarget): Promise<void> {
  const keys = Number(keyCount);
  if (kind === "usual") await seedUsualState(client, keys);
  else if (kind === "noise") await seedNoise(client, keys);
  else {
    await seedBigValues({ client, keys, valueBytes });
    // The bench deletes and restores this folder.
    await seedUsualState(client, keysPerFolder);
  }
}

/** Loading the snapshot of an earlier run is faster than writing each record again. */
async function loadOrSeed(client: ConsulTarget, address: string, folder: string): Promise<void> {
  const file = path.join(folder, `${kind}-${keyCount}.snap`);
  const runCurl = (...args: string[]) =>
    promisify(execFile)("curl", ["-fsS", ...args, `${address}/v1/snapshot`]);
  if (existsSync(file)) return void (await runCurl("--upload-file", file));
  await seed(client);
  await runCurl("--create-dirs", "--output", `${file}.partial`);
  renameSync(`${file}.partial`, file);
}

async function main(): Promise<void> {
  const { server, target } = await startConsulServer();
  const emptyArchive = (await fetchArchive(target())).toString("base64");
  const folder = process.env.BENCH_STATES;
  await (folder ? loadOrSeed(target(), server.httpAddress, folder) : seed(target()));
  process.send?.({ kind: "ready", address: server.httpAddress, version: server.version, emptyArchive });
}

// The helper ends its server and removes its folder with this process, whatever the reason.
process.on("disconnect", () => process.exit(0));
try {
  await main();
} catch (error) {
  process.send?.({ kind: "failed", text: toErrorText(error) });
  process.exitCode = 1;
  process.disconnect?.();
}
