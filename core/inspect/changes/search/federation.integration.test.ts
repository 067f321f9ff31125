import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul } from "#testing/consul-http.ts";
import { joinWan } from "#testing/consul-wan.ts";
import { startRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

let primary: SingleServer;
let secondary: SingleServer;

beforeAll(async () => {
  primary = await startConsulServer({ dev: true, primaryDatacenter: "dc1" });
  secondary = await startConsulServer({ dev: true, datacenter: "dc2", primaryDatacenter: "dc1" });
  await joinWan(primary, secondary);
});
afterAll(() => Promise.all([primary?.stop(), secondary?.stop()]));

const names = [...Array(12).keys()].map((number) => `service-${number}`);
const replicated = (count: number) =>
  waitFor(`${count} entries in dc2`, async () => {
    const entries = await callConsul<unknown[]>(secondary.target(), "GET", "/v1/config/service-defaults");
    return entries.length === count || null;
  });

it.each([
  [["dc1", "dc2"], "dc1"],
  [["dc2"], "dc2"],
])("with snapshots of %j, replicated records are a loss of %s", async (datacenters, loser) => {
  const snapkeep = await startRuntime({ consulAddress: secondary.server.httpAddress });
  onTestFinished(snapkeep.remove);
  async function takeAll(): Promise<void> {
    for (const datacenter of datacenters) await snapkeep.take({ datacenter });
    await snapkeep.runtime.checkLive();
  }
  for (const Name of names)
    await callConsul(primary.target(), "PUT", "/v1/config", { Kind: "service-defaults", Name });
  await replicated(12);
  await takeAll();
  for (const name of names)
    await callConsul(primary.target(), "DELETE", `/v1/config/service-defaults/${name}`);
  await replicated(0);
  await snapkeep.runtime.checkLive();
  await takeAll();
  const states = (await snapkeep.execute("losses.list", {})).datacenters;
  expect(states.filter(({ losses }) => losses.length > 0)).toMatchObject([
    { datacenter: loser, losses: [{ count: 12, severity: "critical" }] },
  ]);
});
