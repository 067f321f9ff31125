/**
 * The Consul of one stage: a single server with its state on disk, filled according to the arguments. Runs as a child
 * of scripts/bench.mjs, sends it its address, and ends with it.
 */

import { inParallel, seedBigValues } from "../../testing/consul/consul-seed.ts";
import { startConsulServer } from "../../testing/consul-cluster.ts";
import { type ConsulTarget, callConsul } from "../../testing/consul-http.ts";
import { seedBytes } from "../../testing/data/seed-bytes.ts";

const [kind = "text", keyCount = "200"] = process.argv.slice(2);
const valueBytes = 500_000;

/** Seeds incompressible values, so that the archive is as large as the state. */
async function seedNoise(client: ConsulTarget, keys: number): Promise<void> {
  const numbers = Array.from({ length: keys }, (_, index) => index);
  await inParallel(numbers, 4, (index) =>
    callConsul(client, "PUT", `/v1/kv/noise/${index}`, seedBytes(`noise/${index}`, valueBytes)),
  );
}

async function main(): Promise<void> {
  const { server, target } = await startConsulServer();
  const keys = Number(keyCount);
  if (kind === "noise") await seedNoise(target(), keys);
  else await seedBigValues({ client: target(), keys, valueBytes });
  process.send?.({ kind: "ready", address: server.httpAddress, version: server.version });
}

// The helper ends its server and removes its folder with this process, whatever the reason.
process.on("disconnect", () => process.exit(0));
try {
  await main();
} catch (error) {
  process.send?.({ kind: "failed", text: error instanceof Error ? error.message : String(error) });
  process.exitCode = 1;
  process.disconnect();
}
