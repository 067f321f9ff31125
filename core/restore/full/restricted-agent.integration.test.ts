import { afterAll, beforeAll, expect, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";

// The agent only accepts writes from another host, and Snapkeep has a management token.

let consul: SingleServer;
let proxy: FaultProxy;
let snapkeep: TestRuntime;
let restores: ReturnType<typeof restoreWords>;
beforeAll(async () => {
  const extraConfig = { http_config: { allow_write_http_from: ["127.0.0.2/32"] } };
  consul = await startConsulServer({ dev: true, acl: true, extraConfig });
  proxy = await startFaultProxy({ target: consul.server.httpAddress });
  const env = { SNAPKEEP_RESTORE_SETTLE_MS: "1" };
  snapkeep = await startRuntime({ consulAddress: proxy.address, token: consul.managementToken, env });
  restores = restoreWords(() => snapkeep, (await snapkeep.takeIndexed()).id);
});
afterAll(async () => {
  await snapkeep?.remove();
  await proxy?.stop();
  await consul?.stop();
});

const setting = expect.stringContaining("http_config.allow_write_http_from");

it("the connection test warns about each address", async () => {
  const addresses = [proxy.address, consul.server.httpAddress];
  const form = { name: "hardened", addresses, token: consul.managementToken ?? "" };
  const { checks } = await snapkeep.execute("clusters.test", form);
  expect(checks.filter(({ title }) => title.includes("refuses writes"))).toMatchObject(
    addresses.map((address) => ({
      result: "warning",
      title: expect.stringContaining(address),
      detail: setting,
    })),
  );
});

it("the deletion check names the setting", async () => {
  await snapkeep.runtime.checkLive();
  const { datacenters } = await snapkeep.execute("losses.list", {});
  expect(datacenters).toMatchObject([{ check: { state: "partial", problem: setting }, losses: [] }]);
});

it("the preflight stops a restore, and names the address and the setting", async () => {
  const { id, lines } = await restores.preflight();
  expect(lines[0]).toMatchObject({ name: "writes", result: "block", todo: setting });
  expect(lines[0]?.todo).toContain("replace this address");
  expect(await refusal(restores.restore({ preflightId: id }))).toContain(`${proxy.address} refuses writes`);
});

it("a trial restore fails if a gateway has hidden the restriction", async () => {
  await proxy.use({ kind: "answer-at-once", status: 404, text: "" }, { path: "/v1/txn" });
  expect(await restores.restore()).toMatchObject({ state: "failed", consulStatus: 403 });
});
