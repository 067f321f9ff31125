import { expect, it, onTestFinished } from "vitest";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { startRuntime } from "#testing/runtime.ts";

it("a client agent that the servers reject isn't said to refuse connections", async () => {
  const consul = await startConsulServer({ dev: true });
  onTestFinished(consul.stop);
  const proxy = await startFaultProxy({ target: consul.server.httpAddress });
  onTestFinished(() => proxy.stop());
  const snapkeep = await startRuntime({ consulAddress: proxy.address });
  onTestFinished(() => snapkeep.remove());
  // A client of Consul 2.1 with auto_encrypt gives these in turn after its servers were rebuilt.
  for (const text of [
    "rpc error making call: EOF",
    "rpc error making call: write tcp 127.0.0.1:41459->127.0.0.2:8300: write: broken pipe",
    "rpc error getting client: failed to get conn: rpc error: lead thread didn't get connection",
  ]) {
    await proxy.clear();
    await proxy.use({ kind: "answer-at-once", status: 500, text });
    const { checks } = await snapkeep.execute("clusters.test", { name: "prod", addresses: [proxy.address] });
    expect(checks).toMatchObject([
      { title: "This address responds, but can't be used", detail: expect.stringContaining("auto_encrypt") },
    ]);
  }
});
