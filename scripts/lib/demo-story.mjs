import { mkdirSync } from "node:fs";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Trouble } from "./trouble.mjs";

const folder = "payments/gateway/";
const gateway = {
  url: "https://gateway.example.com/v2",
  "timeout-ms": "2500",
  "retries/max": "3",
  "retries/backoff-ms": "200",
  "merchants/eu": "acme-eu",
  "merchants/us": "acme-us",
  "limits/per-minute": "600",
  "limits/amount-max": "5000",
  currencies: '["EUR","GBP","USD"]',
  "fallback/url": "https://backup-gateway.example.com/v2",
  "fallback/after-errors": "5",
  "webhooks/url": "https://shop.example.com/hooks/payments",
};
/** The folder that users delete in the first step of "Try it". */
const routes = [
  "ach",
  "adyen",
  "amex",
  "apple-pay",
  "bacs",
  "klarna",
  "paypal",
  "sepa",
  "stripe",
  "visa",
].flatMap((name) =>
  ["eu", "uk", "us"].map((region) => [
    `payments/routes/${name}-${region}`,
    `https://${name}.${region}.example.com`,
  ]),
);
/** Typical changes between two snapshots. */
const days = [
  { "checkout/banner": "Free shipping until Sunday", "checkout/currency": "EUR" },
  { "search/index": "products-v42", "search/weights/title": "3.0" },
  { "checkout/banner": "Last day of free shipping", "search/weights/brand": "1.5" },
];

/** Runs before the first snapshot, because snapshots and audit entries store the cluster's name. */
export async function nameCluster(api) {
  const { clusters } = await api.get("/api/v1/clusters");
  const [{ id, addresses }] = clusters;
  await api.put(`/api/v1/clusters/${id}`, { name: "demo", addresses, objectiveFollows: true });
}

/**
 * The first snapshot has to have these keys. Otherwise they count as new, and their deletion is only a notice.
 * @param {{ address: string, token: string }} consul
 */
export async function writeRoutes(consul) {
  await Promise.all(routes.map(([key, value]) => askConsul(consul, "PUT", key, value)));
}

/**
 * Creates a history for dc1 of the demo: snapshots with changes, one from a follower, copies in a second folder, a drill, and a folder that
 * was deleted and restored. All of it really happens.
 * @param tell gets what is happening now
 */
export async function tellStory({ api, consul, dataFolder }, tell) {
  const { clusters } = await api.get("/api/v1/clusters");
  const dc = { clusterId: clusters[0].id, datacenter: "dc1" };
  const write = (keys) => Promise.all(keys.map(([key, value]) => askConsul(consul, "PUT", key, value)));

  tell("snapshots with changes");
  const config = { kind: "folder", path: path.join(dataFolder, "second-disk") };
  mkdirSync(config.path, { recursive: true });
  await api.put("/api/v1/destinations", { name: "second disk", config });
  await write(Object.entries(gateway).map(([key, value]) => [`${folder}${key}`, value]));
  await take(api, dc, "New payment gateway");
  for (const keys of days) {
    await write(Object.entries(keys));
    await take(api, dc, "");
  }
  await take(api, { ...dc, mode: "stale" }, "From a follower, in stale mode");
  const last = await take(api, dc, "Before the cleanup");
  tell("a restore drill");
  await prove(api, last);
  tell("a deleted folder, and its restore");
  await askConsul(consul, "DELETE", `${folder}?recurse`);
  await take(api, dc, "After the cleanup");
  await restoreFolder(api, dc, last);
  await take(api, dc, "");
  await api.put("/api/v1/retention", { ...dc, last: 20, hourly: 24, daily: 7 });
  await api.put("/api/v1/schedules", { ...dc, cron: "* * * * *" });
}

async function restoreFolder(api, dc, { id: snapshotId }) {
  const selections = [{ prefix: folder, onlyMissing: true }];
  const { id } = await api.post("/api/v1/recoveries", { ...dc, snapshotId, selections });
  await ended(api, `/api/v1/recoveries/${id}`, ["planning"]);
  await api.post(`/api/v1/recoveries/${id}/apply`, { reason: "The cleanup removed too much" });
  const { state, outcomeText } = await ended(api, `/api/v1/recoveries/${id}`, ["planned", "applying"]);
  if (state !== "applied") throw new Trouble(`Could not restore ${folder}. ${outcomeText ?? ""}`);
}

async function askConsul({ address, token }, method, key, body) {
  const response = await fetch(`${address}/v1/kv/${key}`, {
    method,
    body,
    headers: { "x-consul-token": token },
    signal: AbortSignal.timeout(30_000),
  });
  if (!response.ok) throw new Trouble(`Consul responded with ${response.status} for ${key}.`);
}

async function take(api, dc, note) {
  const { id } = await api.post("/api/v1/snapshots", { ...dc, note });
  return ended(api, `/api/v1/snapshots/${id}`, ["taking"]);
}

async function prove(api, { id: snapshotId }) {
  const { id } = await api.post("/api/v1/drills", { snapshotId });
  await ended(api, `/api/v1/drills/${id}`, ["running"]);
}

async function ended(api, address, underWay) {
  for (;;) {
    const row = await api.get(address);
    if (!underWay.includes(row.state)) return row;
    await sleep(300);
  }
}
