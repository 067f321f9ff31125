import { spawn } from "node:child_process";
import { readFileSync, renameSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { hasArchiveDisk } from "#testing/archive-disk.ts";
import { saveWithConsul, saveWithCurl } from "#testing/backup-script.ts";
import { runConsul } from "#testing/consul/consul-cli.ts";
import { type SingleServer, startConsulCluster, startConsulServer } from "#testing/consul-cluster.ts";
import { fetchArchive, writeKey } from "#testing/consul-http.ts";
import { seedBytes } from "#testing/data/seed-bytes.ts";
import { noteSecret } from "#testing/evidence.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { registerChild } from "#testing/leftovers.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { openTestServer, type TestServer } from "#testing/test-server.ts";
import { waitFor } from "#testing/wait-for.ts";

const onSnapshot = { path: "/v1/snapshot" };

let consul: SingleServer;
let proxy: FaultProxy;
let snapkeep: TestRuntime;
let server: TestServer;
let token: string;
let typicalBytes: number;

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  // So that a client has got some of the archive before the earliest cut.
  await writeLargeKeys(4);
  typicalBytes = (await fetchArchive(consul.target())).length;
  proxy = await startFaultProxy({ target: consul.server.httpAddress });
  snapkeep = await startRuntime({ consulAddress: proxy.address });
  server = await openTestServer(snapkeep.runtime);
  token = await makeToken(snapkeep, server);
});
afterAll(async () => {
  await server?.close();
  await snapkeep?.remove();
  await proxy?.stop();
  await consul?.stop();
});
beforeEach(() => proxy.clear());

async function writeLargeKeys(count: number): Promise<void> {
  for (let index = 0; index < count; index += 1)
    await writeKey(consul.target(), `big/${index}`, seedBytes(`big/${index}`, 500_000));
}
async function makeToken(of: TestRuntime, at: TestServer): Promise<string> {
  const input = { name: "cron", grants: [{ role: "backup" as const }] };
  return noteSecret((await of.execute("tokens.create", input, at.user)).text);
}
const url = () => `${server.origin}/v1/snapshot`;
async function newest(of = snapkeep) {
  const [row] = await of.listRows();
  if (row === undefined) throw new Error("There is no snapshot.");
  return of.waitForSnapshot(row.id);
}
const claimDelivery = (id: string) =>
  waitFor("the end of the delivery", async () => {
    const rows = (await snapkeep.auditRows()).filter(
      ({ action, targetId }) => action === "snapshot.download" && targetId === id,
    );
    return rows.find(({ outcome }) => outcome !== "intent") ?? null;
  });

describe("an archive that Consul didn't send whole", () => {
  it.each([1, 600, 1_000_000])(
    "doesn't look complete to a client if %i bytes are missing",
    async (beforeEndBytes) => {
      await proxy.use({ kind: "cut-response", at: { beforeEndBytes }, ending: "clean" }, onSnapshot);
      const saved = await saveWithCurl({ address: url(), token });
      // curl's "partial file".
      expect(saved.code).toBe(18);
      expect(saved.archive?.length).toBeLessThan(typicalBytes - 60_000);
      expect(await newest()).toMatchObject({ state: "failed", failureCode: "consul_broken_stream" });
      const again = await saveWithConsul({ address: server.origin, token });
      expect(again).toMatchObject({ code: 1, archive: null });
      expect(again.said).toContain("unexpected EOF");
    },
  );

  it("is reported with an explanation if no byte was sent yet", async () => {
    await proxy.use({ kind: "cut-response", at: { afterBytes: 20_000 }, ending: "clean" }, onSnapshot);
    const saved = await saveWithConsul({ address: server.origin, token });
    expect(saved.said).toMatch(
      /Unexpected response code: 500 \(Consul sent an incomplete or damaged archive/,
    );
  });
});

it("a client also gets its archive without an archive folder, and the failed snapshot is shown", async () => {
  // The folder is only missed if it had an archive.
  await snapkeep.take();
  const archives = path.join(snapkeep.dataFolder, "archives");
  renameSync(archives, `${archives}-away`);
  // Snapkeep looks for the folder every few seconds.
  await expect.poll(() => hasArchiveDisk(snapkeep), { interval: 250 }).toBe(false);
  const saved = await saveWithConsul({ address: server.origin, token });
  expect(saved).toMatchObject({ code: 0 });
  expect(await runConsul(["snapshot", "inspect", saved.file])).toContain("Index");
  renameSync(`${archives}-away`, archives);
  expect((await newest()).failureText).toMatch(/^No copy was kept, but the client received the archive\./);
  await expect.poll(() => hasArchiveDisk(snapkeep), { interval: 250 }).toBe(true);
});

describe("a client", () => {
  // More than the sockets between Snapkeep and a client can hold.
  beforeAll(() => writeLargeKeys(40));

  it("that is slow delays nothing, and gets its archive although the snapshot was deleted meanwhile", async () => {
    const limit = ["--limit-rate", "8M"];
    const saving = saveWithCurl({ address: url(), token, args: limit });
    await waitFor("the snapshot", async () => (await snapkeep.listRows())[0]?.state === "taking" || null);
    const row = await newest();
    expect(row).toMatchObject({ state: "verified" });
    const kept = readFileSync(snapkeep.archivePath(row.id));
    await snapkeep.execute("snapshots.delete", { id: row.id });
    const saved = await saving;
    expect(saved).toMatchObject({ code: 0 });
    expect(saved.archive?.equals(kept)).toBe(true);
  });

  it("that disconnects breaks nothing, and the log says how much it got", async () => {
    const held = await proxy.hold("answer", onSnapshot);
    const child = spawn("curl", ["-s", "--limit-rate", "1M", "-H", `X-Consul-Token: ${token}`, url()]);
    registerChild(child);
    const begun = new Promise((resolve) => child.stdout.once("data", resolve));
    held.release();
    await begun;
    child.kill("SIGKILL");
    const row = await newest();
    expect(row).toMatchObject({ state: "verified" });
    expect(await claimDelivery(row.id)).toMatchObject({ outcome: "failed", actorName: "api:cron" });
  });

  it("gets its own snapshot when another client runs at the same time", async () => {
    const both = await Promise.all([1, 2].map(() => saveWithConsul({ address: server.origin, token })));
    expect(both.map(({ code }) => code)).toEqual([0, 0]);
    const rows = (await snapkeep.listRows()).slice(0, 2);
    // A client can have its last byte before Snapkeep has moved its own copy into place.
    await Promise.all(rows.map(({ id }) => snapkeep.waitForSnapshot(id)));
    const kept = rows.map(({ id }) => readFileSync(snapkeep.archivePath(id)));
    for (const { archive } of both) expect(kept.some((one) => archive?.equals(one))).toBe(true);
    expect(kept[0]?.equals(kept[1] ?? Buffer.alloc(0))).toBe(false);
  });
});

it("a cluster without a leader answers as Consul does, and still gives a stale snapshot", async () => {
  const cluster = await startConsulCluster();
  const [asked, ...others] = cluster.servers;
  if (asked === undefined) throw new Error("There is no server.");
  const other = await startRuntime({ consulAddress: asked.httpAddress });
  const otherServer = await openTestServer(other.runtime);
  const ofOther = await makeToken(other, otherServer);
  const save = (args: string[]) => saveWithConsul({ address: otherServer.origin, token: ofOther, args });
  expect(await save([])).toMatchObject({ code: 0 });
  await Promise.all(others.map((server) => server.kill()));
  await waitFor("the leader to be missed", async () => {
    const [found] = (await other.execute("clusters.datacenters", {})).datacenters;
    return found?.state === "no_leader" || null;
  });
  const refused = await save([]);
  expect(refused).toMatchObject({ code: 1, archive: null });
  expect(refused.said).toContain("Unexpected response code: 500 (No cluster leader)");
  expect(await newest(other)).toMatchObject({ state: "failed", failureCode: "consul_no_leader" });
  expect(await save(["-stale"])).toMatchObject({ code: 0 });
  const ask = async (path: string) =>
    (await fetch(`${otherServer.origin}/v1/${path}`, { headers: { "X-Consul-Token": ofOther } })).json();
  // `-append-filename dc` reads the first.
  expect(await ask("agent/self")).toEqual({
    Config: { Datacenter: "dc1" },
    Stats: { consul: { leader: "false", leader_addr: "" } },
  });
  expect(await ask("status/leader")).toBe("");
  expect(await ask("operator/raft/configuration?stale")).toHaveProperty("Servers.length", 3);
  await otherServer.close();
  await other.remove();
  await cluster.stop();
});
