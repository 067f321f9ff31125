// Measures the CPU time of a live check in Consul and in this process, which runs Snapkeep. Needs Linux.
// Arguments: the number of rounds, then the numbers of keys, lowest first. Prints all times in ms.
import { readFileSync, writeFileSync } from "node:fs";
import { inParallel } from "#testing/consul/consul-seed.ts";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, writeKey } from "#testing/consul-http.ts";
import { deleteTree } from "#testing/fixtures/partial-restore-fixture.ts";
import { startRuntime } from "#testing/runtime.ts";
import { readCpuMs } from "./cpu-time.ts";

const [runs = 5, ...sizes] = process.argv.slice(2).map(Number);
const consul = await startConsulServer({ dev: true, acl: true });
const target = consul.target();
const snapkeep = await startRuntime({ consulAddress: target.httpAddress, token: target.token });

const formatKey = (at: number) =>
  `apps/team-${String(Math.floor(at / 1_000)).padStart(4, "0")}/settings/key-${at}`;

async function fill(from: number, to: number): Promise<void> {
  const starts = Array.from({ length: Math.ceil((to - from) / 64) }, (_, at) => from + at * 64);
  await inParallel(starts, 4, (start) => {
    const keys = Array.from({ length: Math.min(64, to - start) }, (_, at) => formatKey(start + at));
    const writes = keys.map((Key) => ({ KV: { Verb: "set", Key, Value: "eA==" } }));
    return callConsul(target, "PUT", "/v1/txn", writes);
  });
}

const readMemoryKb = (name: string): number =>
  Number(new RegExp(`${name}:\\s*(\\d+)`).exec(readFileSync("/proc/self/status", "utf8"))?.[1]);

/** The means include the garbage collections that only some rounds have. */
async function measure(prepare: (run: number) => Promise<unknown>) {
  const times = { consulMs: 0, snapkeepMs: 0, wallMs: Number.POSITIVE_INFINITY };
  // Resets the peak.
  writeFileSync("/proc/self/clear_refs", "5");
  const beforeKb = readMemoryKb("VmRSS");
  for (let run = 0; run < runs; run += 1) {
    await prepare(run);
    const consulMs = readCpuMs(consul);
    const cpuBefore = process.cpuUsage();
    const startedMs = performance.now();
    await snapkeep.runtime.checkLive();
    const { user, system } = process.cpuUsage(cpuBefore);
    times.wallMs = Math.min(times.wallMs, performance.now() - startedMs);
    times.snapkeepMs += (user + system) / 1_000 / runs;
    times.consulMs += (readCpuMs(consul) - consulMs) / runs;
  }
  return { ...times, grownMb: (readMemoryKb("VmHWM") - beforeKb) / 1_000 };
}

export type LiveCheckCost = Awaited<ReturnType<typeof measure>>;
export type LiveCheckResult = { keys: number; quiet: LiveCheckCost; busy: LiveCheckCost };
const results: LiveCheckResult[] = [];
for (const [at, keys] of sizes.entries()) {
  await fill(sizes[at - 1] ?? 0, keys);
  await fill(0, 1_000);
  await snapkeep.take();
  await snapkeep.runtime.checkLive();
  const quiet = await measure(async () => undefined);
  // The most work: each check lists the keys, compares them with the snapshot, and counts a loss.
  await deleteTree(target, "apps/team-0000/");
  const busy = await measure((run) => writeKey(target, `new/${keys}/${run}`, "x"));
  const [state] = (await snapkeep.execute("losses.list", {})).datacenters;
  if (state?.check.state !== "checked" || state.losses[0]?.count !== 1_000)
    throw new Error(`The check missed the loss: ${JSON.stringify(state).slice(0, 500)}`);
  results.push({ keys, quiet, busy });
}

console.log(JSON.stringify({ results }));
await snapkeep.remove();
await consul.stop();
