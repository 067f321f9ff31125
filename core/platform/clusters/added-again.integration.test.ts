import { mkdirSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { runInProcess } from "#testing/command-in-process.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { startClosedServer } from "#testing/faults/closed-server.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { newDataFolder, startRuntime } from "#testing/runtime.ts";

let consul: SingleServer;
let other: SingleServer;
const closed = await startClosedServer();
const folder = makeTempFolder("snapkeep-again-");
beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  other = await startConsulServer({ dev: true });
});
afterAll(async () => {
  await consul?.stop();
  await other?.stop();
  closed.stop();
  removeTempFolder(folder);
});

it("a cluster that is added again under its name continues with its history, schedule and destination", async () => {
  const snapkeep = await startRuntime({ consulAddress: "" });
  const input = { name: "prod", addresses: [consul.server.httpAddress] };
  const { id: clusterId } = await snapkeep.execute("clusters.create", input);
  const destination = path.join(folder, "copies");
  mkdirSync(destination);
  const config = { kind: "folder", path: destination } as const;
  await snapkeep.execute("copies.saveDestination", { encryption: "none", name: "disk", clusterId, config });
  expect((await snapkeep.auditRows()).at(-1)).toMatchObject({ action: "destination.set", clusterId: null });
  const before = await snapkeep.take({ clusterId });
  await snapkeep.execute("clusters.remove", { id: clusterId });
  expect((await snapkeep.execute("clusters.create", { ...input, name: "other" })).id).not.toBe(clusterId);
  const again = await snapkeep.execute("clusters.create", input);
  expect(again.id).toBe(clusterId);
  const after = await snapkeep.take({ clusterId: again.id });
  await snapkeep.runtime.copy();
  const copies = (await snapkeep.execute("copies.list", {})).rows;
  expect(copies.map(({ snapshotId, state }) => [snapshotId, state])).toEqual([
    [after.id, "good"],
    [before.id, "good"],
  ]);
  await snapkeep.remove();
});

it("a destination for all clusters gets the snapshots of one that is added later", async () => {
  const snapkeep = await startRuntime({ consulAddress: "" });
  const config = { kind: "folder", path: path.join(folder, "all") } as const;
  mkdirSync(config.path);
  await snapkeep.execute("copies.saveDestination", { encryption: "none", name: "disk", config });
  const added = await snapkeep.execute("clusters.create", {
    name: "prod",
    addresses: [consul.server.httpAddress],
  });
  const { id } = await snapkeep.take({ clusterId: added.id });
  await snapkeep.runtime.copy();
  expect((await snapkeep.execute("copies.list", {})).rows).toMatchObject([{ snapshotId: id, state: "good" }]);
  await snapkeep.remove();
});

it("the cluster from CONSUL_HTTP_ADDR continues if a user adds it without the variable", async () => {
  const dataFolder = newDataFolder();
  const first = await startRuntime({ dataFolder, consulAddress: consul.server.httpAddress });
  const taken = await first.take();
  const { name } = (await first.execute("clusters.list", {})).clusters[0] ?? { name: "" };
  await first.stop();
  await (await startRuntime({ dataFolder, consulAddress: "" })).stop();
  const second = await startRuntime({ dataFolder, consulAddress: "" });
  const added = await second.execute("clusters.create", { name, addresses: [consul.server.httpAddress] });
  expect(await second.snapshotRow(taken.id)).toMatchObject({ clusterId: added.id });
  await second.stop();
  const third = await startRuntime({ dataFolder, consulAddress: "" });
  expect((await third.execute("clusters.list", {})).clusters.map(({ id }) => id)).toEqual([added.id]);
  await third.remove();
});

it.each([
  ["other servers start a new history", "other", undefined, false],
  ["servers that don't respond start a new history", "closed", undefined, false],
  ["other servers continue it if the user says so", "other", true, true],
  ["its own servers start a new history if the user says so", "same", false, false],
] as const)("under a removed cluster's name, %s", async (_, servers, continuesHistory, isContinued) => {
  const snapkeep = await startRuntime({ consulAddress: "" });
  const addresses = { same: consul.server.httpAddress, other: other.server.httpAddress, closed: closed.url };
  const { id } = await snapkeep.execute("clusters.create", { name: "prod", addresses: [addresses.same] });
  await snapkeep.take({ clusterId: id });
  await snapkeep.execute("clusters.remove", { id });
  const input = { name: "prod", addresses: [addresses[servers]], continuesHistory };
  const added = await snapkeep.execute("clusters.create", input);
  expect((await snapkeep.execute("snapshots.list", { clusterId: added.id })).total).toBe(isContinued ? 1 : 0);
  expect((await snapkeep.execute("snapshots.list", {})).total).toBe(1);
  await snapkeep.remove();
});

it("a name that was used again in between doesn't keep the older cluster from being continued", async () => {
  const snapkeep = await startRuntime({ consulAddress: "" });
  async function addAndRemove({ server }: SingleServer, continuesHistory?: boolean): Promise<string> {
    const input = { name: "prod", addresses: [server.httpAddress], continuesHistory };
    const { id } = await snapkeep.execute("clusters.create", input);
    await snapkeep.take({ clusterId: id });
    await snapkeep.execute("clusters.remove", { id });
    return id;
  }
  const [older, newer] = [await addAndRemove(consul), await addAndRemove(other)];
  expect(newer).not.toBe(older);
  expect(await addAndRemove(consul)).toBe(older);
  expect(await addAndRemove(other, true)).toBe(newer);
  await snapkeep.remove();
});

it("after a rename, the history and its search use the new name, and commands still find the old one", async () => {
  const snapkeep = await startRuntime({ consulAddress: "" });
  const { id } = await snapkeep.execute("clusters.create", {
    name: "prod",
    addresses: [consul.server.httpAddress],
  });
  await snapkeep.take({ clusterId: id });
  await snapkeep.execute("clusters.update", { id, name: "europe" });
  expect((await snapkeep.execute("snapshots.list", { q: "EUROPE" })).total).toBe(1);
  await snapkeep.stop();
  const { code, out } = await runInProcess(snapkeep.dataFolder, ["evidence", "--cluster", "prod", "--json"]);
  expect([code, JSON.parse(out).datacenters[0].clusterName]).toEqual([0, "europe"]);
  await snapkeep.remove();
});
