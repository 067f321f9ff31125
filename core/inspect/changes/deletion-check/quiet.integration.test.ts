import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { createToken } from "#testing/consul/consul-token.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul } from "#testing/consul-http.ts";
import { startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { writeKeys } from "#testing/fixtures/partial-restore-fixture.ts";
import { startRuntime } from "#testing/runtime.ts";

let plain: SingleServer;
let withAcls: SingleServer;
beforeAll(async () => {
  [plain, withAcls] = await Promise.all([
    startConsulServer({ dev: true }),
    startConsulServer({ dev: true, acl: true }),
  ]);
});
afterAll(() => Promise.all([plain?.stop(), withAcls?.stop()]));

async function connect(consul: SingleServer, token: string | null) {
  const proxy = await startFaultProxy({ target: consul.server.httpAddress });
  const snapkeep = await startRuntime({ consulAddress: proxy.address, token });
  onTestFinished(async () => {
    await snapkeep.remove();
    await proxy.stop();
  });
  async function routine(): Promise<void> {
    expect((await snapkeep.take()).state).toBe("verified");
    await snapkeep.runtime.checkLive();
    await snapkeep.runtime.watch();
  }
  // Older versions of Consul don't log all of these, so the test can't rely on the log. Autopilot responds with 429
  // in the first seconds, which is no error.
  const refused = () =>
    proxy.requests
      .filter(({ status }) => status !== null && ![200, 404, 429].includes(status))
      .map(({ url }) => url);
  return { proxy, snapkeep, routine, refused };
}

it.each([
  ["without ACLs", () => connect(plain, "a-token-from-earlier")],
  ["with ACLs", () => connect(withAcls, withAcls.managementToken)],
])("a healthy Consul %s refuses no routine request", async (_, open) => {
  const { routine, refused } = await open();
  await routine();
  expect(refused()).toEqual([]);
});

it("doesn't repeat the requests that a token for snapshots can't make", async () => {
  const token = await createToken(withAcls.target(), "snapshots", 'acl = "write"');
  const { routine, refused } = await connect(withAcls, token);
  await routine();
  const atFirst = refused();
  await routine();
  expect(refused()).toEqual(atFirst);
});

it("reads the keys compressed, and takes no incomplete list for a loss", async () => {
  const keys = Array.from({ length: 200 }, (_, at) => ({
    key: `services/payments/setting-${at}`,
    value: "x",
  }));
  await writeKeys(plain.target(), keys);
  const { proxy, snapkeep, routine } = await connect(plain, null);
  const result = async () => (await snapkeep.execute("losses.list", {})).datacenters[0];
  await routine();
  expect(await result()).toMatchObject({ check: { state: "checked", keys: 200 } });
  expect(proxy.requests.find(({ url }) => url.includes("?keys"))?.responseBodyBytes).toBeLessThan(1_000);

  await callConsul(plain.target(), "PUT", "/v1/kv/moves-the-index", {});
  await proxy.use({ kind: "cut-response", at: { afterBytes: 200 }, ending: "clean" }, { path: "/v1/kv/" });
  await snapkeep.runtime.checkLive();
  expect(await result()).toMatchObject({ check: { state: "failed" }, losses: [] });
});
