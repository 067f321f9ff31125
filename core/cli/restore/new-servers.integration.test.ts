/**
 * Only Linux has loopback addresses other than 127.0.0.1.
 *
 * @module-tag linux
 */
import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { createConsulCertificates } from "#testing/consul/consul-tls.ts";
import { holdLock, lookUp, newAddress, oldAddress } from "#testing/consul/rebuilt-cluster.ts";
import { type SingleServer, startConsulClient, startConsulServer } from "#testing/consul-cluster.ts";
import { askConsul, callConsul, fetchArchive, readKey, writeKey } from "#testing/consul-http.ts";
import { type CommandFixture, openCommandFixture } from "#testing/fixtures/command-fixture.ts";

let fixture: CommandFixture;
let rebuilt: SingleServer;
const acl = { managementToken: randomUUID() };

beforeAll(async () => {
  fixture = await openCommandFixture();
  const lost = await startConsulServer({ acl, dev: true, address: oldAddress });
  await holdLock(lost.target(), "dc1-server-1", "jobs/leader");
  await callConsul(lost.target(), "PUT", "/v1/acl/policy", { Name: "only-here", Datacenters: ["dc1"] });
  await fixture.write("old.snap", await fetchArchive(lost.target()));
  await lost.stop();
  rebuilt = await startConsulServer({ acl, dev: true, address: newAddress });
});
afterAll(async () => {
  await rebuilt?.stop();
  await fixture?.close();
});

function restore({ server, datacenter }: SingleServer, ...flags: string[]) {
  const env = { CONSUL_HTTP_ADDR: server.httpAddress, CONSUL_HTTP_TOKEN: acl.managementToken };
  const sending = flags.includes("--repair-only")
    ? []
    : [
        "--confirm",
        datacenter,
        "--without-safety",
        "it is new",
        "--accept",
        "impact,same_cluster,origin,datacenter_name",
      ];
  return fixture.run(["restore", "old.snap", ...sending, ...flags], { env });
}

it("warns of new node IDs, still ends with 0, and names the command that repairs them", async () => {
  const { code, out, errors } = await restore(rebuilt);
  expect(code).toBe(0);
  expect(errors).toContain("Warning: 1 node has the same name but a new ID: dc1-server-1.");
  expect(out).toMatch(
    /- Repair the nodes: 1 node has an old address .* Run: snapkeep restore --repair-only FILE/,
  );
  expect(out).toContain("- If an agent or proxy logs a different trust domain, restart it.");
  expect(await lookUp(rebuilt.target(), "consul")).toEqual([oldAddress]);
});

it("--repair-only repairs them without sending the archive again", async () => {
  await writeKey(rebuilt.target(), "written", "after the restore");
  const { code, out } = await restore(rebuilt, "--repair-only");
  expect([code, out.split("\n")[0]]).toEqual([0, "dc1: Repaired 1 node: dc1-server-1."]);
  expect(out).toContain("They have no TTL, and lock jobs/leader.");
  expect(await lookUp(rebuilt.target(), "consul")).toEqual([newAddress]);
  expect(await readKey(rebuilt.target(), "written")).toBe("after the restore");
});

it("--repair-nodes restores and repairs in one run", async () => {
  const { code, out } = await restore(rebuilt, "--repair-nodes", "--end-sessions", "--json");
  expect(code).toBe(0);
  expect(JSON.parse(out).nodes).toEqual({
    repaired: ["dc1-server-1"],
    endedSessions: 1,
    stale: [],
    problem: null,
  });
  expect(await lookUp(rebuilt.target(), "consul")).toEqual([newAddress]);
  expect(await callConsul(rebuilt.target(), "GET", "/v1/session/list")).toEqual([]);
});

it("names what another datacenter name disables", async () => {
  const renamed = await startConsulServer({ acl, dev: true, datacenter: "east" });
  const { errors } = await restore(renamed).finally(renamed.stop);
  expect(errors).toContain("Warning: 1 ACL record is limited to another datacenter: 1 policy (only-here).");
});

it("restores over TLS with Consul's variables, names the clients to join, and keeps initial_management", async () => {
  const lost = await startConsulServer({ acl, dev: true, address: oldAddress });
  onTestFinished(lost.stop);
  const client = await startConsulClient(lost);
  onTestFinished(() => client.stop());
  await fixture.write("clients.snap", await fetchArchive(lost.target()));
  const certificates = await createConsulCertificates();
  onTestFinished(certificates.remove);
  const fresh = await startConsulServer({
    acl: true,
    dev: true,
    tls: { certificates, verifyIncoming: true },
  });
  onTestFinished(fresh.stop);
  const env = {
    CONSUL_HTTP_ADDR: fresh.server.httpsAddress ?? "",
    CONSUL_HTTP_TOKEN: fresh.managementToken ?? "",
    CONSUL_CACERT: certificates.ca.certPath,
    CONSUL_CLIENT_CERT: certificates.client.certPath,
    CONSUL_CLIENT_KEY: certificates.client.keyPath,
  };
  const { out, errors } = await fixture.run(
    ["restore", "clients.snap", "--confirm", "dc1", "--accept", "token"],
    { env },
  );
  // The comparison had only the token of the new server's configuration.
  expect(out, errors).toMatch(/^dc1: restored$/m);
  expect(out).toContain(`consul join ${oldAddress}`);
});

it("a running client serves the restored data only after it is joined to a server at a new address", async () => {
  const lost = await startConsulServer({ acl, dev: true, address: oldAddress });
  onTestFinished(lost.stop);
  const client = await startConsulClient(lost, "client-1", { performance: { rpc_hold_timeout: "100ms" } });
  onTestFinished(() => client.stop());
  await writeKey(lost.target(), "setting", "restored");
  await fixture.write("stranded.snap", await fetchArchive(lost.target()));
  await lost.server.kill();
  const fresh = await startConsulServer({ acl, dev: true, extraConfig: { node_name: "new-server" } });
  onTestFinished(fresh.stop);
  const env = { CONSUL_HTTP_ADDR: fresh.server.httpAddress, CONSUL_HTTP_TOKEN: acl.managementToken };
  const { out, errors } = await fixture.run(["restore", "stranded.snap", "--confirm", "dc1"], { env });
  expect(out, errors).toMatch(/^dc1: restored$/m);
  const application = fresh.target(client);
  expect((await askConsul(application, "GET", "/v1/kv/setting")).status).toBe(500);
  await callConsul(fresh.target(), "PUT", `/v1/agent/join/${oldAddress}:${client.ports.serfLan}`);
  await expect.poll(() => readKey(application, "setting")).toBe("restored");
});
