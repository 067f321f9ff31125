import { afterAll, beforeAll, expect, it } from "vitest";
import type { ConsulAgent } from "#testing/consul/consul-agent.ts";
import { type SingleServer, startConsulClient, startConsulServer } from "#testing/consul-cluster.ts";
import { askConsul, type ConsulTarget, callConsul } from "#testing/consul-http.ts";
import {
  deleteTree,
  partialRestoreWords,
  readTree,
  writeKeys,
} from "#testing/fixtures/partial-restore-fixture.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

const keys = Array.from({ length: 3_000 }, (_, at) => ({ key: `many/${at}`, value: `value ${at}` }));
let consul: SingleServer;
let client: ConsulAgent;
let target: ConsulTarget;
let snapkeep: TestRuntime;
let words: ReturnType<typeof partialRestoreWords>;

beforeAll(async () => {
  consul = await startConsulServer({ dev: true, acl: true });
  target = consul.target();
  await writeKeys(target, keys);
  await callConsul(target, "PUT", "/v1/config", { Kind: "service-defaults", Name: "web", Protocol: "http" });
  const limits = { rpc_rate: 4, rpc_max_burst: 8 };
  client = await startConsulClient(consul, "limited", { limits });
  snapkeep = await startRuntime({ consulAddress: client.httpAddress, token: target.token });
  words = partialRestoreWords(() => snapkeep, (await snapkeep.take()).id);
});
afterAll(async () => {
  await snapkeep?.remove();
  await client?.stop();
  await consul?.stop();
});

/** What a partial restore shows while another application uses up the limit, which a slow host would not reach on its own. */
async function waiting(id: string, state: string): Promise<string> {
  let isUsed = true;
  const use = async () => {
    while (isUsed) await askConsul({ ...target, httpAddress: client.httpAddress }, "GET", "/v1/kv/other");
  };
  const using = Promise.all(Array.from({ length: 4 }, use));
  try {
    return await waitFor(`the word that it waits while ${state}`, async () => {
      const row = await words.get(id);
      return row.state === state && row.waitingText !== null ? row.waitingText : null;
    });
  } finally {
    isUsed = false;
    await using;
  }
}

it("waits for a rate limit, shows that, and writes each key once", async () => {
  await deleteTree(target, "many/");
  await callConsul(target, "DELETE", "/v1/config/service-defaults/web");
  const chosen = [{ prefix: "many/" }, { kind: "config-entry" as const, identity: "service-defaults/web" }];
  const id = await words.beginPlan(chosen);
  expect(await waiting(id, "planning")).toBe(
    "Consul is rate-limiting requests. Snapkeep waits and then continues.",
  );
  const plan = await words.settled(id);
  expect(plan).toMatchObject({ state: "planned", waitingText: null, counts: { create: 3_001 } });

  await snapkeep.execute("recoveries.apply", { id, reason: "a test" });
  expect(await waiting(id, "applying")).toBe(
    "Consul is rate-limiting requests. Snapkeep waits and then continues.",
  );
  const applied = await words.settled(id);
  expect(applied).toMatchObject({ state: "applied", counts: { applied: 3_001, refused: 0, unknown: 0 } });
  const live = await callConsul<{ Key: string; CreateIndex: number; ModifyIndex: number }[]>(
    target,
    "GET",
    "/v1/kv/many/?recurse",
  );
  expect(live.filter((one) => one.CreateIndex !== one.ModifyIndex)).toEqual([]);
  const now = await readTree(target, "many/");
  expect(keys.filter(({ key, value }) => now.get(key)?.value.toString() !== value)).toEqual([]);
  expect(await words.undo(id)).toMatchObject({ state: "undone", counts: { undone: 3_001 } });
});
