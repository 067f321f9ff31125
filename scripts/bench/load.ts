// Measures what the built Snapkeep costs a Consul server between snapshots. Needs Linux and CHROMIUM_BIN.
// Arguments: the number of keys, and the minutes for each situation. Prints all figures per minute.
import { setTimeout as sleep } from "node:timers/promises";
import { chromium } from "@playwright/test";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { startServerProcess } from "#testing/server-process.ts";
import { readCpuMs } from "./cpu-time.ts";
import { seedUsualState } from "./usual-state.ts";

const [keys = 30_000, minutes = 4] = process.argv.slice(2).map(Number);
/** More often than any deletion check, so that each check has to list the keys. */
const writeEveryMs = 10_000;

const consul = await startConsulServer({ acl: true });
const target = consul.target();
await seedUsualState(target, keys);
const proxy = await startFaultProxy({ target: target.httpAddress });
const snapkeep = await startServerProcess({
  CONSUL_HTTP_ADDR: proxy.address,
  CONSUL_HTTP_TOKEN: target.token ?? "",
});
const { origin, cookie } = snapkeep;

/** The deletion check needs a snapshot to compare with. */
async function takeSnapshot(): Promise<void> {
  const response = await fetch(`${origin}/api/v1/snapshots`, {
    method: "POST",
    headers: { origin, cookie },
    body: JSON.stringify({ clusterId: "c-environment", datacenter: "dc1" }),
  });
  if (!response.ok) throw new Error(`The snapshot was refused: ${await response.text()}`);
  // Neither the snapshot nor the first check belongs to the figures.
  await sleep(1.5 * minuteMs);
}

async function measure(name: string, { hasWrites }: { hasWrites: boolean }) {
  await proxy.clear();
  const beforeMs = readCpuMs(consul);
  for (let atMs = 0; atMs < minutes * minuteMs; atMs += writeEveryMs)
    await Promise.all([sleep(writeEveryMs), hasWrites && writeKey(target, "jobs/last-run", String(atMs))]);
  return {
    name,
    cpuMs: (readCpuMs(consul) - beforeMs) / minutes,
    requests: proxy.requests.length / minutes,
    bytes: proxy.requests.reduce((sum, { responseBodyBytes }) => sum + responseBodyBytes, 0) / minutes,
    // Each deletion check lists the services once.
    checks: proxy.requests.filter(({ url }) => url.startsWith("/v1/catalog/services")).length / minutes,
  };
}

export type ConsulLoad = Awaited<ReturnType<typeof measure>>;

await takeSnapshot();
const results = [
  await measure("no open page, no writes", { hasWrites: false }),
  await measure("no open page, writes", { hasWrites: true }),
];

const browser = await chromium.launch({ executablePath: process.env.CHROMIUM_BIN ?? "chromium" });
const page = await browser.newPage({ extraHTTPHeaders: { cookie } });
await page.goto(`${origin}/datacenters/c-environment/dc1`);
await page.getByText("Nothing missing").first().waitFor({ timeout: minuteMs });
results.push(await measure("an open page, writes", { hasWrites: true }));
await browser.close();

await snapkeep.stop();
results.push(await measure("without Snapkeep, writes", { hasWrites: true }));

console.log(JSON.stringify({ results }));
await proxy.stop();
await consul.stop();
