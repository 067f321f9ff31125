import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { isAppError } from "#core/kernel/errors.ts";
import { type ConsulCertificates, createConsulCertificates } from "#testing/consul/consul-tls.ts";
import { createToken } from "#testing/consul/consul-token.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul } from "#testing/consul-http.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { type InputOf, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { waitFor } from "#testing/wait-for.ts";

let certificates: ConsulCertificates;
let guarded: SingleServer;
let open: SingleServer;
let proxy: FaultProxy;
let snapkeep: TestRuntime;
let management: string;

beforeAll(async () => {
  certificates = await createConsulCertificates();
  [guarded, open] = await Promise.all([
    startConsulServer({ dev: true, acl: true, tls: { certificates } }),
    startConsulServer({ dev: true }),
  ]);
  management = guarded.managementToken ?? "";
  // A leader only checks its servers a while after its election.
  await waitFor("the leader to know its servers' health", async () => {
    const path = "/v1/operator/autopilot/health";
    const health = await callConsul<{ Servers: unknown[] | null }>(guarded.target(), "GET", path);
    return (health.Servers ?? []).length > 0 ? true : null;
  });
  proxy = await startFaultProxy({ target: guarded.server.httpAddress });
  snapkeep = await startRuntime({ consulAddress: "" });
});
afterAll(async () => {
  await snapkeep?.remove();
  await proxy?.stop();
  await Promise.all([guarded?.stop(), open?.stop()]);
  certificates?.remove();
});

type Form = InputOf<"clusters.test">;
const form = (address: string, more: Partial<Form> = {}): Form => ({
  name: "form",
  addresses: [address],
  ...more,
});

/** The report as text, one line per check. */
async function testWords(input: Form): Promise<string[]> {
  const report = await snapkeep.execute("clusters.test", input);
  return report.checks.map((check) => `${check.result} ${check.title}: ${check.detail}`);
}

describe("the connection test says", () => {
  it("which functions work with a management token", async () => {
    const report = await snapkeep.execute(
      "clusters.test",
      form(guarded.server.httpAddress, { token: management }),
    );
    expect(report).toMatchObject({ ok: true, consulVersion: guarded.server.version, datacenters: ["dc1"] });
    expect(report.checks).toEqual([
      {
        name: "reached",
        result: "pass",
        title: "Connected",
        detail: `without TLS, Consul ${guarded.server.version}`,
      },
      { name: "leader", result: "pass", title: "Leader found", detail: guarded.server.serverAddress },
      { name: "servers", result: "pass", title: "Servers", detail: "1 of 1 servers healthy" },
      { name: "datacenters", result: "pass", title: "Datacenters found", detail: "dc1" },
      { name: "clock", result: "pass", title: "Clocks are in sync", detail: "less than 30 seconds apart" },
      {
        name: "token",
        result: "warning",
        title: "Protect this token like a management token",
        detail:
          "It can take and restore snapshots. Consul requires acl:write for that, so the token can also create any other token.",
      },
    ]);
  });

  it("that ACLs are off", async () => {
    expect(await testWords(form(open.server.httpAddress))).toContain(
      "pass ACLs are off: Anyone who can connect to this address can take and restore snapshots.",
    );
  });

  it("that these servers are already connected, under any address", async () => {
    const { id } = await snapkeep.execute("clusters.create", {
      name: "first-door",
      addresses: [open.server.httpAddress],
    });
    const other = form(open.server.httpAddress.replace("127.0.0.1", "localhost"));
    await waitFor("the servers to be seen", async () => {
      const { checks } = await snapkeep.execute("clusters.test", other);
      return checks.find(({ name }) => name === "known")?.title === "Already connected as first-door"
        ? true
        : null;
    });
    const own = await snapkeep.execute("clusters.test", { ...other, id });
    expect(own.checks.map(({ name }) => name)).not.toContain("known");
    await snapkeep.execute("clusters.remove", { id });
  });

  it("that a token is wrong, in Consul's words", async () => {
    const token = "00000000-0000-0000-0000-00000000dead";
    const words = await testWords(form(guarded.server.httpAddress, { token }));
    expect(words.at(-1)).toMatch(
      /^block Unknown token: (?:token does not exist: )?ACL not found\. .*the SecretID/,
    );
  });

  it("that a token is needed", async () => {
    const words = await testWords(form(guarded.server.httpAddress));
    expect(words.at(-1)).toBe(
      'block ACL token required: ACLs are enabled, but no token is set. Snapshots and restores require an ACL token with acl = "write" (a management token).',
    );
  });

  it("that a token without ACL permissions can't take snapshots, and which ones are missing", async () => {
    const token = await createToken(guarded.target(), "reader", 'key_prefix "" { policy = "read" }');
    const words = await testWords(form(guarded.server.httpAddress, { token }));
    expect(words[0]).toBe("pass Connected: without TLS, version unknown (the token lacks agent:read)");
    expect(words).toContain("warning Server health unknown: The token lacks operator:read.");
    expect(words.at(-1)).toMatch(/^block This token can't take snapshots: Permission denied/);
  });

  it("that a token with its own ACL permissions works", async () => {
    const rules = 'acl = "write"\noperator = "read"\nagent_prefix "" { policy = "read" }';
    const token = await createToken(guarded.target(), "backup", rules);
    expect((await testWords(form(guarded.server.httpAddress, { token }))).at(-1)).toBe(
      "warning Protect this token like a management token: It can take and restore snapshots. Consul requires acl:write for that, so the token can also create any other token.",
    );
  });

  it("that the connection is refused", async () => {
    await proxy.use({ kind: "refuse-connections" });
    expect(await testWords(form(proxy.address))).toEqual([
      `block Can't connect: Can't connect to ${proxy.address}: connection refused.`,
    ]);
    await proxy.clear();
  });

  it("whether TLS works, or what is missing", async () => {
    const https = guarded.server.httpsAddress ?? "";
    const good = { token: management, caPem: certificates.ca.certPem };
    expect((await testWords(form(https, good)))[0]).toBe(
      `pass Connected: TLS verified, Consul ${guarded.server.version}`,
    );
    const unverified = await testWords(form(https, { token: management, tlsVerify: false }));
    expect(unverified[0]).toBe(`pass Connected: TLS not verified, Consul ${guarded.server.version}`);
    const [withoutCa] = await testWords(form(https, { token: management }));
    expect(withoutCa).toMatch(
      /^block Can't connect: TLS connection to .* failed: the server's certificate was signed by an unknown CA/,
    );
    const [otherName] = await testWords(form(https, { ...good, tlsServerName: "server.dc9.consul" }));
    expect(otherName).toMatch(
      /^block Can't connect: TLS connection to .* failed: the server's certificate isn't valid for/,
    );
    const [notTls] = await testWords(form(guarded.server.httpAddress.replace("http:", "https:")));
    expect(notTls).toMatch(/^block Can't connect: TLS connection to .* failed: this port doesn't use TLS/);
    const [notPlain] = await testWords(form(https.replace("https:", "http:")));
    expect(notPlain).toBe("block Can't connect: This address uses HTTPS. Add https:// to it.");
  });

  it("that another program than Consul responds", async () => {
    await proxy.use({ kind: "answer-at-once", status: 200, text: "<html>It works!</html>" });
    expect((await testWords(form(proxy.address)))[0]).toMatch(
      /^block This address responds, but can't be used: Response from a gateway instead of Consul: 200 /,
    );
    await proxy.clear();
    await proxy.use({ kind: "answer-at-once", status: 200, text: '{"not":"a list"}' });
    expect((await testWords(form(proxy.address)))[0]).toMatch(
      /^block This address responds, but can't be used: .*doesn't seem to be Consul/,
    );
    await proxy.clear();
  });

  it("the same through the next address when the first is down", async () => {
    await proxy.use({ kind: "refuse-connections" });
    const input = form("", { addresses: [proxy.address, guarded.server.httpAddress], token: management });
    expect((await snapkeep.execute("clusters.test", input)).ok).toBe(true);
    await proxy.clear();
  });
});

async function storedToken(id: string): Promise<string | null> {
  const [row] = await askRecords<{ sealedToken: string | null }>(
    snapkeep.dataFolder,
    `SELECT "sealedToken" FROM "Cluster" WHERE "id" = ?`,
    id,
  );
  return row?.sealedToken ?? null;
}
async function code(work: Promise<unknown>): Promise<string> {
  try {
    await work;
    return "ok";
  } catch (error) {
    return isAppError(error) ? `${error.code} ${error.field ?? ""}`.trim() : `fault: ${String(error)}`;
  }
}

describe("a cluster of the console", () => {
  const key = "-----BEGIN EC PRIVATE KEY-----\nc2VjcmV0LWtleQ==\n-----END EC PRIVATE KEY-----\n";

  it("is added, edited and removed, each with an audit entry, and its secrets are in no response, row or log", async () => {
    const input = {
      name: "prod",
      addresses: [guarded.server.httpAddress],
      token: management,
      clientKeyPem: key,
    };
    const created = await snapkeep.execute("clusters.create", input);
    expect(created).toMatchObject({
      name: "prod",
      source: "console",
      hasToken: true,
      hasClientKey: true,
      tlsVerify: true,
    });
    const edited = await snapkeep.execute("clusters.update", { ...input, id: created.id, name: "prod-us" });
    const listed = await snapkeep.execute("clusters.list", {});
    await snapkeep.execute("clusters.test", { ...input, id: created.id });
    await snapkeep.execute("clusters.remove", { id: created.id });
    expect(await code(snapkeep.execute("clusters.remove", { id: created.id }))).toBe("not_found");

    const rows = (await snapkeep.auditRows()).filter(
      (row) => row.targetId === created.id || row.target === "prod",
    );
    expect(rows.map((row) => [row.action, row.target, row.outcome])).toEqual([
      ["cluster.add", "prod", "ok"],
      ["cluster.edit", "prod", "ok"],
      ["cluster.test", guarded.server.httpAddress, "intent"],
      ["cluster.test", guarded.server.httpAddress, "ok"],
      ["cluster.remove", "prod-us", "ok"],
      ["cluster.remove", created.id, "failed"],
    ]);
    const everything = JSON.stringify([created, edited, listed, rows, snapkeep.logLines]);
    expect(everything).not.toContain(management);
    expect(everything).not.toContain("c2VjcmV0LWtleQ");
  });

  it("keeps its token if an edit leaves it out, accepts a new one, and removes it for an empty text", async () => {
    const base = { name: "edited", addresses: [guarded.server.httpAddress] };
    const { id } = await snapkeep.execute("clusters.create", { ...base, token: "wrong" });
    const encrypted = await storedToken(id);
    expect(encrypted).toMatch(/^v1\./);
    await snapkeep.execute("clusters.update", { ...base, id, objectiveMinutes: 60 });
    expect(await storedToken(id)).toBe(encrypted);
    const take = async () => (await snapkeep.take({ clusterId: id })).failureCode;
    expect(await take()).toBe("consul_denied");
    await snapkeep.execute("clusters.update", { ...base, id, token: management });
    expect(await take()).toBeNull();
    const view = await snapkeep.execute("clusters.update", { ...base, id, token: "" });
    expect(view.hasToken).toBe(false);
    expect(await storedToken(id)).toBeNull();
    expect(await take()).toBe("consul_denied");
  });

  it("sends a stored token to no other address than those it was typed for", async () => {
    const here = { name: "stays-home", addresses: [guarded.server.httpAddress], token: management };
    const { id } = await snapkeep.execute("clusters.create", here);
    const elsewhere = { id, name: "stays-home", addresses: ["http://127.0.0.1:1"] };
    for (const name of ["clusters.update", "clusters.test"] as const) {
      expect(await code(snapkeep.execute(name, elsewhere))).toBe("invalid_input token");
    }
    await snapkeep.execute("clusters.update", { ...elsewhere, token: management });
  });

  it("can't have another cluster's name, an invalid address or an invalid certificate", async () => {
    const base = { addresses: ["127.0.0.1:1"] };
    await snapkeep.execute("clusters.create", { ...base, name: "first" });
    const { id } = await snapkeep.execute("clusters.create", { ...base, name: "second" });
    const create = (more: object) =>
      code(snapkeep.execute("clusters.create", { ...base, name: "third", ...more }));
    expect(await create({ name: "first" })).toBe("conflict name");
    expect(await code(snapkeep.execute("clusters.update", { ...base, id, name: "first" }))).toBe(
      "conflict name",
    );
    expect(await create({ addresses: [] })).toBe("invalid_input addresses");
    expect(await create({ addresses: ["http://user:pw@host"] })).toBe("invalid_input addresses");
    expect(await create({ caPem: "not a certificate" })).toBe("invalid_input caPem");
    expect(await create({ clientKeyPem: "not a key" })).toBe("invalid_input clientKeyPem");
    const { clusters } = await snapkeep.execute("clusters.list", {});
    expect(clusters.map((cluster) => cluster.name).filter((name) => name === "third")).toEqual([]);
  });

  it("rejects a private key in the certificate field, which every user can see", async () => {
    const both = `${certificates.client.certPem}${certificates.client.keyPem}`;
    const input = { name: "combined", addresses: ["127.0.0.1:1"] };
    for (const field of ["caPem", "clientCertPem"] as const) {
      expect(await code(snapkeep.execute("clusters.create", { ...input, [field]: both }))).toBe(
        `invalid_input ${field}`,
      );
    }
  });

  it("leaves its history behind when it is removed", async () => {
    const input = { name: "short-lived", addresses: [guarded.server.httpAddress], token: management };
    const { id } = await snapkeep.execute("clusters.create", input);
    const row = await snapkeep.take({ clusterId: id });
    await snapkeep.execute("clusters.remove", { id });
    expect(await snapkeep.snapshotRow(row.id)).toMatchObject({
      state: "verified",
      clusterName: "short-lived",
    });
    expect(snapkeep.archiveFiles()).toContain(`${row.id}.snap`);
  });
});
