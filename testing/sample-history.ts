// Fills a new data folder with a history that ends now. A real Snapkeep takes the snapshots, by a clock that jumps.
// It writes and deletes sample keys, so use it only with Consul servers that you have started for it, without ACLs.
//
//   node --import tsx testing/sample-history.ts FOLDER DAYS NAME=ADDRESS…
import { dayMs, hourMs, minuteMs } from "#core/kernel/durations.ts";
import type { Caller } from "#core/kernel/operation.ts";
import { everywhere } from "#core/kernel/permission.ts";
import { putKeys, seedKeys } from "./consul/consul-seed.ts";
import { callConsul } from "./consul-http.ts";
import { seedBytes } from "./data/seed-bytes.ts";
import { administrator, startRuntime } from "./runtime.ts";
import { waitFor } from "./wait-for.ts";

const [dataFolder = "", days = "", ...named] = process.argv.slice(2);
if (!(Number(days) > 0) || named.length === 0) throw new Error("Expected FOLDER DAYS NAME=ADDRESS…");

const everyMs = 2 * hourMs;
const scheduler: Caller = { kind: "system", name: "schedule" };
const pipeline: Caller = {
  kind: "token",
  tokenId: "t-sample",
  name: "api:deploy",
  role: "operator",
  makerId: null,
  grants: [{ role: "operator", ...everywhere }],
};

const platform: Caller = { ...administrator, userId: "u-platform", name: "platform" };
const onCall: Caller = { ...administrator, userId: "u-on-call", name: "on-call" };
const prefixes = ["app/config/", "app/features/", "infra/dns/", "payments/routes/", "search/synonyms/"];

let behindMs = Number(days) * dayMs + 2 * everyMs;
const clock = { nowMs: () => Date.now() - behindMs, monotonicMs: () => performance.now() };
const snapkeep = await startRuntime({ consulAddress: "", dataFolder, clock });

async function connect(nameAndAddress: string, at: number) {
  const [name = "", httpAddress = ""] = nameAndAddress.split("=");
  const consul = { httpAddress };
  await seedKeys({ client: consul, count: at === 0 ? 1_210 : 430, prefixes });
  const { id } = await snapkeep.execute("clusters.create", { name, addresses: [httpAddress] }, platform);
  const { datacenter } = await waitFor(`the datacenter of ${name}`, async () => {
    const { datacenters } = await snapkeep.execute("clusters.datacenters", {});
    return datacenters.find(({ clusterId }) => clusterId === id) ?? null;
  });
  return { consul, dc: { clusterId: id, datacenter } };
}

type Cluster = Awaited<ReturnType<typeof connect>>;

/** Applications add and rewrite some keys, and each job's key is gone by the next run. */
async function work({ consul, dc }: Cluster, run: number): Promise<void> {
  const [dice = 0, size = 0] = seedBytes(`${dc.datacenter} ${run}`, 2);
  const releases = Array.from({ length: dice > 248 ? 40 : dice % 3 }, (_, at) => `releases/${run}/${at}`);
  const keys = [...releases, "app/state/leases", `jobs/${run}`];
  await callConsul(consul, "DELETE", `/v1/kv/jobs/${run + 1}`);
  await putKeys(
    consul,
    keys.map((key) => ({ key, value: seedBytes(`${key} ${run}`, 100 + size), flags: 0 })),
  );
}

async function take(
  { dc }: Cluster,
  atMs: number,
  caller: Caller,
  more: { note?: string; pin?: boolean } = {},
) {
  behindMs = Date.now() - atMs;
  const { id } = await snapkeep.execute("snapshots.take", { ...dc, ...more }, caller);
  const { state, failureText } = await snapkeep.waitForSnapshot(id);
  if (state !== "verified") throw new Error(`A sample snapshot is ${state}: ${failureText}`);
  return id;
}

async function revealValue(id: string, atMs: number): Promise<void> {
  behindMs = Date.now() - atMs;
  const keyId = Buffer.from("app/config/000005").toString("base64url");
  await snapkeep.execute(
    "contents.revealValue",
    { id, keyId, reason: "INC-214: compare the timeout" },
    onCall,
  );
}

const clusters = await Promise.all(named.map(connect));
const lastRunMs = Math.floor((Date.now() - 10 * minuteMs) / everyMs) * everyMs;
// Runs count down, so that the latest rows are the same for any number of days.
for (let run = Math.floor((Number(days) * dayMs) / everyMs); run >= 0; run--) {
  const atMs = lastRunMs - run * everyMs;
  for (const [at, cluster] of clusters.entries()) {
    await work(cluster, run);
    await take(cluster, atMs + 7 * minuteMs + at * 20_000, scheduler);
  }
  for (const first of clusters.slice(0, 1)) {
    if (run % 24 === 1) {
      const id = await take(first, atMs + 41.3 * minuteMs, pipeline, { note: `before deploy ${900 - run}` });
      await revealValue(id, atMs + 66.8 * minuteMs);
    }
    if (run % 80 === 3)
      await take(first, atMs + 83.7 * minuteMs, platform, { note: "before the upgrade", pin: true });
  }
}
behindMs = 0;
for (const { dc } of clusters) {
  await snapkeep.execute("schedules.save", { ...dc, cron: "7 */2 * * *" }, platform);
  await snapkeep.execute("retention.save", { ...dc, last: 200, daily: 30 }, platform);
}
await snapkeep.stop();
