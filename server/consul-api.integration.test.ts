import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { savesPerHourMax } from "#core/backup/snapshots/contract.ts";
import { saveWithConsul, saveWithCurl } from "#testing/backup-script.ts";
import { runConsul } from "#testing/consul/consul-cli.ts";
import { seedKeys } from "#testing/consul/consul-seed.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul } from "#testing/consul-http.ts";
import { seedBytes } from "#testing/data/seed-bytes.ts";
import { noteSecret } from "#testing/evidence.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { makeTempFolder } from "#testing/leftovers.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { openTestServer, type TestServer } from "#testing/test-server.ts";

let consul: SingleServer;
let proxy: FaultProxy;
let snapkeep: TestRuntime;
let server: TestServer;
let token: string;

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  await seedKeys({ client: consul.target(), count: 1_000 });
  proxy = await startFaultProxy({ target: consul.server.httpAddress });
  snapkeep = await startRuntime({ consulAddress: proxy.address });
  server = await openTestServer(snapkeep.runtime);
  token = await makeToken("cron", "backup");
});
afterAll(async () => {
  await server?.close();
  await snapkeep?.remove();
  await proxy?.stop();
  await consul?.stop();
});
beforeEach(() => proxy.clear());

async function makeToken(name: string, role: "backup" | "viewer", cluster: string | null = clusterId) {
  const grants = [{ role, clusterId: cluster }];
  return noteSecret((await snapkeep.execute("tokens.create", { name, grants }, server.user)).text);
}
const snapshotUrl = (cluster = "default") => `${server.origin}/consul/${cluster}/v1/snapshot`;
const newest = async () => {
  const [row] = await snapkeep.listRows();
  if (row === undefined) throw new Error("There is no snapshot.");
  return snapkeep.waitForSnapshot(row.id);
};

describe("a script that uses Snapkeep instead of Consul", () => {
  it.each([[[]], [["-stale"]], [["-datacenter", "dc1"]]])(
    "saves with `consul snapshot save %j` the same archive as Snapkeep",
    async (args) => {
      const saved = await saveWithConsul({ address: server.origin, token, args });
      expect(saved).toMatchObject({ code: 0 });
      const row = await newest();
      expect(saved.said).toContain(`Saved and verified snapshot to index ${row.raftIndex}`);
      expect(row).toMatchObject({
        state: "verified",
        source: "api",
        mode: args.includes("-stale") ? "stale" : "consistent",
        byName: "api:cron",
      });
      expect(saved.archive?.equals(readFileSync(snapkeep.archivePath(row.id)))).toBe(true);
      const downloads = { action: "snapshot.download", outcome: "ok", clusterId, targetId: row.id } as const;
      await expect
        .poll(() => snapkeep.execute("audit.list", downloads))
        .toMatchObject({ rows: [{ actorName: "api:cron" }] });
    },
  );

  it("saves with curl at the address of a cluster, by name, by id and by a former name", async () => {
    const cluster = (await snapkeep.execute("clusters.list", {})).clusters.find(({ id }) => id === clusterId);
    if (cluster === undefined) throw new Error("There is no cluster.");
    await snapkeep.execute("clusters.update", { ...cluster, name: "prod", id: clusterId });
    for (const name of ["prod", clusterId, "default"]) {
      const saved = await saveWithCurl({ address: snapshotUrl(name), token });
      expect(saved).toMatchObject({ code: 0, said: "200" });
      expect(saved.archive?.equals(readFileSync(snapkeep.archivePath((await newest()).id)))).toBe(true);
    }
  });
});

describe("a request that is refused", () => {
  const ask = (url: string, options: RequestInit = {}) =>
    fetch(`${server.origin}${url}`, options).then(async (answer) => ({
      status: answer.status,
      text: await answer.text(),
    }));
  const withToken = (text: string): RequestInit => ({ headers: { "X-Consul-Token": text } });

  it("says in Consul's words what is wrong with the token, and takes no snapshot", async () => {
    const before = (await snapkeep.listRows()).length;
    const viewer = await makeToken("looker", "viewer");
    const cases = [
      ["", /ACL not found\. There is no token\. Set CONSUL_HTTP_TOKEN to a Snapkeep API token/],
      ["b1gs33cr3t-0000-0000-0000-000000000000", /ACL not found\. This isn't a Snapkeep token/],
      ["skt_nobody", /ACL not found\. This API token is unknown, expired or revoked/],
      [viewer, /Permission denied\. Requires the backup, restorer or administrator role/],
    ] as const;
    for (const [text, words] of cases) {
      const saved = await saveWithConsul({ address: server.origin, token: text });
      expect(saved).toMatchObject({ code: 1, archive: null });
      expect(saved.said).toContain("Unexpected response code: 403");
      expect(saved.said).toMatch(words);
    }
    expect(await snapkeep.listRows()).toHaveLength(before);
  });

  it("accepts the token in the same ways as Consul, and never logs it", async () => {
    const bearer = { headers: { Authorization: `Bearer ${token}` } };
    expect(await ask("/v1/agent/self", bearer)).toMatchObject({ status: 200 });
    expect(await ask(`/v1/agent/self?token=${token}`)).toMatchObject({ status: 200 });
    expect(await ask(`/v1/snapshot?token=${token}&dc=nowhere`)).toEqual({
      status: 500,
      text: "No path to datacenter",
    });
    expect(await ask(`/v1/snapshot?token=${token}x`)).toMatchObject({ status: 403 });
    const written = `${snapkeep.logLines.join("")}${JSON.stringify(await snapkeep.auditRows())}`;
    expect(written).toContain("No path to datacenter");
    expect(written).not.toContain(token);
  });

  it("hides other clusters from a token, and lists the addresses if a token has several clusters", async () => {
    const { id } = await snapkeep.execute("clusters.create", { name: "other", addresses: [proxy.address] });
    const own = await ask("/consul/other/v1/snapshot", withToken(token));
    expect(own).toEqual({ status: 400, text: "This cluster doesn't exist." });
    expect(await ask("/consul/nothing/v1/snapshot", withToken(token))).toEqual(own);
    const both = await makeToken("both", "backup", null);
    const { status, text } = await ask("/v1/snapshot", withToken(both));
    expect({ status, text }).toMatchObject({ status: 400 });
    expect(text).toMatch(/\/consul\/other or .*\/consul\/prod as the address/);
    expect(await ask("/consul/other/v1/agent/self", withToken(both))).toMatchObject({ status: 200 });
    await snapkeep.execute("clusters.remove", { id });
  });

  it("receives no archive but its own with the role backup", async () => {
    const { id } = await newest();
    const { status } = await ask(`/api/v1/snapshots/${id}/archive`, {
      headers: { Authorization: `Bearer ${token}` },
    });
    expect(status).toBe(403);
  });

  it("says where to restore, after the whole archive was sent", async () => {
    const file = path.join(makeTempFolder("snapkeep-restore-"), "big.snap");
    writeFileSync(file, seedBytes("an archive", 40_000_000));
    const target = { httpAddress: server.origin, token };
    const restored = runConsul(["snapshot", "restore", file], target);
    await expect(restored).rejects.toThrow(
      /Unexpected response code: 403 \(Snapkeep doesn't restore through this address\. .*\/restores\/new\)/,
    );
    expect(proxy.requests.filter(({ method }) => method !== "GET")).toEqual([]);
  });

  it("makes `consul kv export` fail instead of writing no keys, and the token and the log say so", async () => {
    const exported = runConsul(["kv", "export", "secret-name"], { httpAddress: server.origin, token });
    await expect(exported).rejects.toThrow(/Unexpected response code: 501/);
    const { tokens } = await snapkeep.execute("tokens.list", {}, server.user);
    expect(tokens.flatMap(({ name, unserved }) => (unserved ? [name, unserved.request] : []))).toEqual([
      "cron",
      "GET /v1/kv/…",
    ]);
    expect(snapkeep.logLines.join("")).toMatch(/"by":"api:cron","asked":"GET \/v1\/kv\/…"/);
    expect(snapkeep.logLines.join("")).not.toContain("secret-name");
  });

  it.each([
    ["datacenter=dc2", 500],
    ["datacenter=dc2&dc=dc1", 500],
    ["datacenter=&dc=dc2", 500],
    ["stale;dc=dc2", 400],
    ["dc%=dc2", 400],
  ])("never gets the archive of another datacenter for ?%s", async (query, status) => {
    expect((await ask(`/v1/snapshot?${query}`, withToken(token))).status).toBe(status);
  });

  it("gets 501 with the reason for the rest of Consul's API, and 405 for unsupported methods", async () => {
    for (const [url, asked] of [
      ["/v1/kv/?recurse", "GET /v1/kv/…"],
      ["/consul/prod/v1/acl/tokens", "GET /v1/acl/tokens"],
      ["/v1/acl/info/b1gs33cr3t", "GET /v1/acl/info/…"],
      ["/v1/agent/members?wan=1", "GET /v1/agent/members with these parameters"],
      ["/v1/__proto__", "GET /v1/…"],
      ["/consul/prod", "GET outside of /consul/CLUSTER/v1/"],
      ["/prod/v1/kv/", "GET outside of /consul/CLUSTER/v1/"],
      ["//v1/kv/", "GET /v1/kv/…"],
    ] as const)
      expect(await ask(url)).toEqual({
        status: 501,
        text: expect.stringContaining(`Snapkeep doesn't serve ${asked}. `),
      });
    expect(await ask("/v1/snapshot", { ...withToken(token), method: "DELETE" })).toEqual({
      status: 405,
      text: "method DELETE not allowed",
    });
  });

  it("asks the client to wait if its token has saved too many within an hour", async () => {
    const { id } = await newest();
    const columns = await askRecords<{ name: string }>(snapkeep.dataFolder, "PRAGMA table_info(Snapshot)");
    const others = columns.map(({ name }) => `"${name}"`).filter((name) => name !== '"id"');
    const copy = `INSERT INTO "Snapshot" ("id", ${others.join(", ")}) SELECT ?, ${others.join(", ")} FROM "Snapshot" WHERE "id" = ?`;
    for (let number = 0; number < savesPerHourMax; number += 1)
      await askRecords(snapkeep.dataFolder, copy, `s-copy-${number}`, id);
    const saved = await saveWithConsul({ address: server.origin, token });
    expect(saved.said).toMatch(
      /Unexpected response code: 429 \(api:cron took 100 snapshots of dc1 within an hour/,
    );
  });
});

describe("a script that first asks about the servers", () => {
  const ask = (path: string, as = token) =>
    fetch(`${server.origin}/consul/prod/v1/${path}`, { headers: { "X-Consul-Token": as } });
  const direct = <T>(path: string) => callConsul<T>(consul.target(), "GET", `/v1/${path}`);

  it.each([
    "status/leader",
    "status/peers",
    "operator/raft/configuration?stale",
    "catalog/datacenters",
    "catalog/service/consul",
    "catalog/service/consul?tag=none",
    "health/service/consul?passing",
    "agent/members",
  ])("gets Consul's own response to %s, but not without a token", async (path) => {
    expect(await (await ask(path)).json()).toEqual(await direct(path));
    expect((await ask(path, "")).status).toBe(403);
  });

  it("can use Consul's commands for it", async () => {
    const { Member } = await direct<{ Member: { Name: string } }>("agent/self");
    const said = async (...args: string[]) =>
      JSON.stringify(await runConsul(args, { httpAddress: server.origin, token }));
    expect(await said("operator", "raft", "list-peers")).toContain(Member.Name);
    expect(await said("catalog", "nodes", "-service", "consul")).toContain(Member.Name);
    expect(await said("members")).toContain(Member.Name);
    expect(await said("info")).toContain(`leader_addr = ${await direct("status/leader")}`);
  });

  it("finds the leader described as the agent", async () => {
    type Self = { Config: { NodeName: string; Version: string } };
    const own = await direct<Self>("agent/self");
    const { NodeName, Version } = own.Config;
    const described = (await (await ask("agent/self")).json()) as object;
    expect(described).toMatchObject({ Config: { Datacenter: "dc1", NodeName, Version } });
    expect(own).toMatchObject(described);
    expect(await (await ask("operator/autopilot/health")).json()).toMatchObject({
      Healthy: true,
      Servers: [{ Name: NodeName, Version, Leader: true, SerfStatus: "alive" }],
    });
  });

  it("learns nothing about a datacenter that its token isn't for", async () => {
    const grants = [{ role: "backup", clusterId, datacenter: "dc2" } as const];
    const created = await snapkeep.execute("tokens.create", { name: "dc2", grants }, server.user);
    const other = noteSecret(created.text);
    expect(await (await ask("catalog/datacenters", other)).json()).toEqual([]);
    expect((await ask("status/leader?dc=dc1", other)).status).toBe(400);
    expect((await ask("agent/members", other)).status).toBe(400);
  });
});
