import { expect, it, onTestFinished } from "vitest";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { clusterId, startRuntime } from "#testing/runtime.ts";

it("an undo warns if the snapshot before a deploy was deleted before the deploy was compared with it", async () => {
  const consul = await startConsulServer({ dev: true });
  onTestFinished(() => consul.stop());
  const snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress });
  onTestFinished(() => snapkeep.remove());
  async function writeAndTake(key: string): Promise<string> {
    await writeKey(consul.target(), key, "on");
    const { id } = await snapkeep.take();
    await snapkeep.runtime.summarize();
    return id;
  }
  const readNote = async (snapshotId: string) =>
    (await snapkeep.execute("datacenters.change", { clusterId, datacenter: "dc1", snapshotId })).change?.note;
  await writeAndTake("config/shop/first");
  const beforeDeployId = await writeAndTake("config/shop/earlier");
  expect(await readNote(beforeDeployId)).not.toContain("nearest earlier one");
  await snapkeep.execute("snapshots.delete", { id: beforeDeployId });
  expect(await readNote(await writeAndTake("config/shop/deployed"))).toContain("nearest earlier one");
});
