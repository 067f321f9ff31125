import { afterAll, beforeAll, expect, it } from "vitest";
import { type Federation, startConsulFederation } from "#testing/consul-wan.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

let consul: Federation;
let snapkeep: TestRuntime;
/** The health is cached for four seconds. This clock skips them. */
let aheadMs = 0;
const clock = { nowMs: () => Date.now() + aheadMs, monotonicMs: () => performance.now() + aheadMs };
const dc2 = { clusterId, datacenter: "dc2" };

beforeAll(async () => {
  consul = await startConsulFederation();
  snapkeep = await startRuntime({
    consulAddress: consul.primary.servers[0]?.httpAddress ?? "",
    clock,
  });
});
afterAll(async () => {
  await snapkeep?.remove();
  await consul?.stop();
});

async function datacenters() {
  aheadMs += 5_000;
  return (await snapkeep.execute("clusters.datacenters", {})).datacenters;
}
const names = async () => (await datacenters()).map(({ datacenter }) => datacenter);

it("an unavailable datacenter stays listed when the servers of the other one restart, until a user removes it", async () => {
  await waitFor("both to be seen", async () => ((await names()).length === 2 ? true : null));
  expect(await snapkeep.take({ datacenter: "dc2" })).toMatchObject({ state: "verified" });
  await expect(snapkeep.execute("clusters.removeDatacenter", dc2)).rejects.toThrow("Consul still lists dc2");

  await consul.secondary.servers[0]?.kill();
  await consul.primary.servers[0]?.restart();
  await consul.primary.waitUntilReady();
  const lost = await waitFor("Consul to list dc1 alone", async () => {
    const found = (await datacenters()).find(({ datacenter }) => datacenter === "dc2");
    return found?.isListed === false ? found : null;
  });
  expect(lost).toMatchObject({
    state: "unreachable",
    problem: expect.stringContaining("list this datacenter"),
  });
  expect((await snapkeep.execute("schedules.list", {})).places.map(({ datacenter }) => datacenter)).toEqual([
    "dc1",
    "dc2",
  ]);

  const { id } = await snapkeep.execute("schedules.save", { ...dc2, cron: "0 3 * * *" });
  await expect(snapkeep.execute("clusters.removeDatacenter", dc2)).rejects.toThrow("its own schedule");
  await snapkeep.execute("schedules.remove", { id });
  await snapkeep.execute("clusters.removeDatacenter", dc2);
  await waitFor("it to be gone", async () => ((await names()).join() === "dc1" ? true : null));
  expect((await snapkeep.execute("snapshots.list", {})).rows).toHaveLength(1);
});
