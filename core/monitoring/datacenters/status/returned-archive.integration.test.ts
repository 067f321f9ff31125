import { writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { runInProcess } from "#testing/command-in-process.ts";
import { seedKeys } from "#testing/consul/consul-seed.ts";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul } from "#testing/consul-http.ts";
import { clusterId, startRuntime } from "#testing/runtime.ts";

const dc = { clusterId, datacenter: "dc1" };

it("a page doesn't say that nothing is missing if a returned archive has far more keys", async () => {
  const consul = await startConsulServer();
  onTestFinished(() => consul.stop());
  const { httpAddress } = consul.server;
  const snapkeep = await startRuntime({ consulAddress: httpAddress });
  onTestFinished(() => snapkeep.stop());
  async function takeAndLook() {
    await snapkeep.waitForSnapshot((await snapkeep.execute("snapshots.take", dc)).id);
    await snapkeep.runtime.summarize();
    await snapkeep.runtime.checkLive();
    return snapkeep.execute("datacenters.get", dc);
  }
  await seedKeys({ client: consul.target(), count: 9 });
  expect((await takeAndLook()).now.title).toBe("Nothing missing");

  await seedKeys({ client: consul.target(), count: 180, prefixes: ["shop/"] });
  const id = "s-000000000001";
  const file = path.join(snapkeep.dataFolder, "archives", `${id}.snap`);
  writeFileSync(file, Buffer.from(await (await fetch(`${httpAddress}/v1/snapshot`)).arrayBuffer()));
  await callConsul(consul.target(), "DELETE", "/v1/kv/shop/?recurse");
  const environment = { CONSUL_HTTP_ADDR: httpAddress };
  expect(await runInProcess(snapkeep.dataFolder, ["import", file], environment)).toMatchObject({ code: 0 });

  expect(await takeAndLook()).toMatchObject({
    now: { tone: "warning", detail: expect.stringContaining("180 of 189 keys") },
    pickedId: id,
  });
});
