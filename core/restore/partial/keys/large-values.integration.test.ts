import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { readKey, writeKey } from "#testing/consul-http.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

const mebibyte = 1024 * 1024;
const keys = Array.from({ length: 50 }, (_, at) => `state/${at}`);
const liveValue = "password=of-the-live-data";
const encodedValue = Buffer.from(liveValue).toString("base64").slice(0, 24);

let consul: SingleServer;
let proxy: FaultProxy;
let snapkeep: TestRuntime;
let snapshotId: string;

beforeAll(async () => {
  consul = await startConsulServer({
    dev: true,
    extraConfig: { limits: { kv_max_value_size: 2 * mebibyte } },
  });
  for (const key of keys) await writeKey(consul.target(), key, "old");
  proxy = await startFaultProxy({ target: consul.target().httpAddress });
  snapkeep = await startRuntime({ consulAddress: proxy.address });
  snapshotId = (await snapkeep.take()).id;
  for (const key of keys) await writeKey(consul.target(), key, liveValue.padEnd(mebibyte));
});
afterAll(async () => {
  await snapkeep?.remove();
  await proxy?.stop();
  await consul?.stop();
});
beforeEach(() => proxy.clear());

const waitForEnd = (id: string) =>
  waitFor("the partial restore", async () => {
    const plan = await snapkeep.execute("recoveries.get", { id });
    return plan.state === "planning" || plan.state === "applying" ? null : plan;
  });

async function planKeys(selectedKeys: readonly string[]) {
  const selections = selectedKeys.map((key) => ({ keyId: Buffer.from(key).toString("base64url") }));
  const input = { snapshotId, clusterId, datacenter: "dc1", selections };
  return waitForEnd((await snapkeep.execute("recoveries.plan", input)).id);
}

it("no error quotes a successful response that Snapkeep can't read", async () => {
  const text = `{"Results":[{"KV":{"Key":"state/0","Value":"${encodedValue}`;
  await proxy.use({ kind: "answer-after-upload", status: 200, text }, { path: /^\/v1\/txn/ });
  const plan = await planKeys(["state/0"]);
  expect(plan).toMatchObject({
    state: "failed",
    outcomeText: expect.stringContaining("couldn't read the response"),
  });
  expect(JSON.stringify([plan, await snapkeep.auditRows()])).not.toContain(encodedValue);
});

it("restores single keys whose live values are too large for one response", async () => {
  const { id, state, counts } = await planKeys(keys);
  expect([state, counts.update]).toEqual(["planned", keys.length]);
  await snapkeep.execute("recoveries.apply", { id, reason: "a job has overwritten them" });
  expect(await waitForEnd(id)).toMatchObject({ state: "applied", counts: { applied: keys.length } });
  for (const key of keys) expect(await readKey(consul.target(), key)).toBe("old");
});
