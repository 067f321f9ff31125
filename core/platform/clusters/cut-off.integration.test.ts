import { renameSync, utimesSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { runPeriodically } from "#testing/periodic-rounds.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

runPeriodically("health");

let consul: SingleServer;
/** Connects to a server that responds but has no connection to its leader. */
let cutOff: FaultProxy;
let folder: string;
const running: TestRuntime[] = [];

beforeAll(async () => {
  folder = makeTempFolder("snapkeep-cut-off-");
  consul = await startConsulServer({ dev: true, acl: true });
  cutOff = await startFaultProxy({ target: consul.server.httpAddress });
});
afterAll(async () => {
  for (const one of running) await one.remove();
  await cutOff?.stop();
  await consul?.stop();
  removeTempFolder(folder);
});

async function start(options: Parameters<typeof startRuntime>[0]): Promise<TestRuntime> {
  const started = await startRuntime(options);
  running.push(started);
  return started;
}

it("one server that is cut off doesn't make the cluster look leaderless, and the snapshot comes from another", async () => {
  await cutOff.use({ kind: "answer-at-once", status: 200, text: '""' }, { path: "/v1/status/leader" });
  await cutOff.use(
    { kind: "answer-at-once", status: 500, text: "No cluster leader" },
    { path: /^\/v1\/(?:operator|snapshot|acl)/ },
  );
  const snapkeep = await start({ consulAddress: "" });
  const { id } = await snapkeep.execute("clusters.create", {
    name: "three",
    addresses: [cutOff.address, consul.server.httpAddress],
    token: consul.managementToken ?? "",
  });
  const health = await waitFor("dc1 to be seen", async () => {
    const { datacenters } = await snapkeep.execute("clusters.datacenters", {});
    return datacenters.find((one) => one.clusterId === id) ?? null;
  });
  expect(health).toMatchObject({ state: "ok", leader: consul.server.serverAddress, problem: null });
  const row = await snapkeep.take({ clusterId: id });
  expect(row).toMatchObject({ state: "verified", answeredBy: consul.server.httpAddress });
});

it.each(["/v1/status/leader", "/v1/catalog/datacenters"])(
  "a lasting rate limit on %s makes the state unknown, not unreachable",
  async (limited) => {
    await cutOff.clear();
    const snapkeep = await start({ consulAddress: cutOff.address, token: consul.managementToken });
    const health = async () => (await snapkeep.execute("clusters.datacenters", {})).datacenters[0];
    await expect.poll(health).toMatchObject({ state: "ok" });
    await cutOff.use(
      { kind: "answer-at-once", status: 429, text: "RPC rate limit exceeded" },
      { path: limited },
    );
    await snapkeep.runtime.watch();
    await expect
      .poll(health)
      .toMatchObject({ state: "unknown", problem: expect.stringContaining("rpc_rate") });
  },
);

it("a token file that was renewed is used at once, and the cluster stays the same over a restart", async () => {
  const file = path.join(folder, "token");
  const write = (token: string) => {
    writeFileSync(`${file}.new`, token);
    utimesSync(`${file}.new`, 1, Date.now() / 1_000 - 60);
    renameSync(`${file}.new`, file);
  };
  write("00000000-0000-0000-0000-00000000dead");
  const options = { consulAddress: consul.server.httpAddress, env: { CONSUL_HTTP_TOKEN_FILE: file } };
  const first = await start(options);
  expect(await first.take()).toMatchObject({ state: "failed", failureCode: "consul_denied" });
  write(consul.managementToken ?? "");
  await waitFor("a take with the new token", async () =>
    (await first.take()).state === "verified" ? true : null,
  );
  write("");
  const shown = async (snapkeep: TestRuntime) => {
    const { clusters } = await snapkeep.execute("clusters.list", {});
    return clusters.find(({ id }) => id === clusterId);
  };
  await waitFor("the page to say it", async () =>
    (await shown(first))?.filesProblem?.includes("is empty") ? true : null,
  );
  expect(await first.take()).toMatchObject({ state: "verified" });

  const before = (await shown(first))?.updatedAt;
  write(consul.managementToken ?? "");
  await first.stop();
  const second = await start({ ...options, dataFolder: first.dataFolder });
  // Settings for this cluster stay valid.
  expect((await shown(second))?.updatedAt).toBe(before);
});
