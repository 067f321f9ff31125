import { expect, it, onTestFinished } from "vitest";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { startRuntime } from "#testing/runtime.ts";

it("new clusters are checked at once, without a request to the others", async () => {
  const consul = await startConsulServer({ dev: true });
  onTestFinished(() => consul.stop());
  const other = await startFaultProxy({ target: consul.server.httpAddress });
  onTestFinished(() => other.stop());
  // While the clock stands, no regular round is due.
  const nowMs = Date.now();
  const clock = { nowMs: () => nowMs, monotonicMs: () => performance.now() };
  const { execute, remove, runtime } = await startRuntime({ consulAddress: other.address, clock });
  onTestFinished(remove);
  await runtime.checkLive();
  await other.clear();

  for (const name of ["second", "third"])
    await execute("clusters.create", { name, addresses: [consul.server.httpAddress] });
  const states = async () =>
    (await execute("clusters.datacenters", {})).datacenters.map(({ state }) => state);
  await expect.poll(states).toEqual(["ok", "ok", "ok"]);
  expect(other.requests.map(({ url }) => url).join()).not.toContain("/v1/catalog/datacenters");
});
