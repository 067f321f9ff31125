import { afterAll, beforeAll, expect, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { waitFor } from "#testing/wait-for.ts";

let consul: SingleServer;
let snapkeep: TestRuntime;
const start = (dataFolder?: string) =>
  startRuntime({
    consulAddress: consul.server.httpAddress,
    ...(dataFolder === undefined ? {} : { dataFolder }),
  });
const look = () => snapkeep.execute("clusters.datacenters", {});

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  snapkeep = await start();
});
afterAll(async () => {
  await snapkeep?.remove();
  await consul?.stop();
});

it("a cluster without a response is listed with the reason, because its datacenters are unknown", async () => {
  await snapkeep.execute("clusters.create", { name: "typo", addresses: ["127.0.0.1:1"] });
  const found = await waitFor("it to be tried", async () => (await look()).unreached[0] ?? null);
  expect(found).toMatchObject({
    clusterName: "typo",
    problem: expect.stringContaining("connection refused"),
  });
});

it("the last known state of a datacenter stays after an outage and a restart", async () => {
  const before = await waitFor("dc1 to be seen", async () => {
    const [dc1] = (await look()).datacenters;
    return dc1?.consulVersion != null ? dc1 : null;
  });
  expect((await snapkeep.take()).state).toBe("verified");
  await consul.stop();
  await snapkeep.stop();
  snapkeep = await start(snapkeep.dataFolder);
  const after = await waitFor("it to be asked", async () => {
    const [dc1] = (await look()).datacenters;
    return dc1?.state === "unreachable" ? dc1 : null;
  });
  expect(after).toMatchObject({ clusterId, datacenter: "dc1", consulVersion: before.consulVersion });
  expect((await look()).unreached.map(({ clusterName }) => clusterName)).toEqual(["typo"]);
});

it("a datacenter that was only ever seen by an older release is known by its snapshots", async () => {
  const { dataFolder } = snapkeep;
  await snapkeep.stop();
  await askRecords(dataFolder, `DELETE FROM "Setting" WHERE "key" = 'clusters.seen'`);
  snapkeep = await start(dataFolder);
  expect((await look()).datacenters).toMatchObject([{ clusterId, datacenter: "dc1" }]);
});
