import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { readEnv } from "#core/kernel/env.ts";
import { createTargetPolicy, type TargetPolicy } from "#core/kernel/network/target-policy.ts";
import { type ConsulCertificates, createConsulCertificates } from "#testing/consul/consul-tls.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { type Gateway, type GatewayOptions, startGateway } from "#testing/servers/gateway.ts";
import { type ConsulClient, createConsulClient } from "../client.ts";
import { readDatacenters } from "../cluster/facts.ts";
import { readConnectionFromEnv } from "./environment.ts";

let certificates: ConsulCertificates;
let consul: SingleServer;
const gateways: Gateway[] = [];
const clients: ConsulClient[] = [];

beforeAll(async () => {
  certificates = await createConsulCertificates();
  consul = await startConsulServer({ dev: true, acl: true, tls: { certificates } });
});
afterEach(async () => {
  await Promise.all([
    ...clients.splice(0).map((one) => one.close()),
    ...gateways.splice(0).map((one) => one.stop()),
  ]);
});
afterAll(async () => {
  await consul?.stop();
  certificates?.remove();
});

async function gateway(options: Omit<GatewayOptions, "target"> & { target?: string } = {}): Promise<Gateway> {
  const started = await startGateway({ target: consul.server.httpAddress, ...options });
  gateways.push(started);
  return started;
}
/** Creates a client from these variables. */
function clientOf(variables: Record<string, string>, targets: TargetPolicy = createTargetPolicy(true)) {
  const connection = readConnectionFromEnv(readEnv(variables));
  if (connection === null) throw new Error("There is no address.");
  const client = createConsulClient(connection, targets);
  clients.push(client);
  return client;
}
const token = () => ({ CONSUL_HTTP_TOKEN: consul.managementToken ?? "" });
const put = (client: ConsulClient, key: string) =>
  client.change(`/v1/kv/${key}`, { method: "PUT", body: "1" });

describe("a gateway in front of Consul", () => {
  it("is called under its path, for reads, changes and snapshots", async () => {
    const { address, requests } = await gateway({ prefix: "/team/consul" });
    const client = clientOf({ CONSUL_HTTP_ADDR: `${address}/team/consul/`, ...token() });
    expect(await readDatacenters(client)).toEqual(["dc1"]);
    expect(await put(client, "path")).toMatchObject({ status: 200 });
    const limits = { firstByteTimeoutMs: 10_000, idleTimeoutMs: 10_000, signal: AbortSignal.timeout(20_000) };
    const snapshot = await client.getSnapshot({ datacenter: "dc1", stale: false, ...limits });
    snapshot.body.on("error", () => undefined).destroy();
    expect(snapshot.requestLine).toBe(`GET ${address}/team/consul/v1/snapshot?dc=dc1`);
    expect(requests.every(({ url }) => url.startsWith("/team/consul/v1/"))).toBe(true);
  });

  it("gets the user and password of CONSUL_HTTP_AUTH, beside the token", async () => {
    const { address } = await gateway({ auth: "ops:pass:word" });
    const right = clientOf({ CONSUL_HTTP_ADDR: address, CONSUL_HTTP_AUTH: "ops:pass:word", ...token() });
    expect(await put(right, "auth")).toMatchObject({ status: 200 });
    const wrong = clientOf({ CONSUL_HTTP_ADDR: address, CONSUL_HTTP_AUTH: "ops" });
    await expect(readDatacenters(wrong)).rejects.toMatchObject({
      userMessage: expect.stringContaining("401"),
    });
  });
});

describe("a cache in front of Consul", () => {
  it.each([
    ["at the address", false],
    ["behind a redirect that drops the query", true],
  ])("%s answers no read and no snapshot", async (_, isRedirected) => {
    const cache = await gateway({ caches: true });
    const redirect = { status: 302, to: cache.address, dropsQuery: true };
    const { address } = isRedirected ? await gateway({ redirect }) : cache;
    const client = clientOf({ CONSUL_HTTP_ADDR: address, ...token() });
    const limits = { firstByteTimeoutMs: 10_000, idleTimeoutMs: 10_000, signal: AbortSignal.timeout(20_000) };
    async function writeAndRead(body: string): Promise<number> {
      await client.getJson("/v1/status/leader");
      await client.change("/v1/kv/cached", { method: "PUT", body });
      const snapshot = await client.getSnapshot({ datacenter: "dc1", stale: false, ...limits });
      await snapshot.body.toArray();
      expect(await client.getJson("/v1/kv/cached")).toMatchObject([{ Value: btoa(body) }]);
      return Number(snapshot.index);
    }
    const firstIndex = await writeAndRead("old");
    expect(await writeAndRead("new")).toBeGreaterThan(firstIndex);
  });
});

describe("a redirect", () => {
  const redirectTo = (to: string, status = 301) => gateway({ redirect: { status, to } });

  it.each([301, 302, 303, 307, 308])(
    "of status %s is followed by reads, and changes go straight there",
    async (status) => {
      const { address, requests } = await redirectTo(consul.server.httpAddress, status);
      const client = clientOf({ CONSUL_HTTP_ADDR: address, ...token() });
      // No request was sent before, so this one finds out first where to send a change.
      expect(await put(client, `redirect-${status}`)).toMatchObject({
        status: 200,
        text: expect.stringMatching(/^true/),
      });
      expect(await readDatacenters(client)).toEqual(["dc1"]);
      expect(requests.map(({ method }) => method)).toEqual(["GET", "GET"]);
    },
  );

  it("gets no credentials to another host, and is followed there without any", async () => {
    const elsewhere = consul.server.httpAddress.replace("127.0.0.1", "localhost");
    const { address } = await redirectTo(elsewhere);
    expect(await readDatacenters(clientOf({ CONSUL_HTTP_ADDR: address }))).toEqual(["dc1"]);
    for (const secret of [token(), { CONSUL_HTTP_AUTH: "ops:hunter2" }])
      await expect(readDatacenters(clientOf({ CONSUL_HTTP_ADDR: address, ...secret }))).rejects.toMatchObject(
        {
          userMessage: `${address} sent a redirect that Snapkeep doesn't follow: the credentials aren't sent to ${elsewhere}. Enter that address instead.`,
        },
      );
  });

  it("leads to no address that the policy refuses", async () => {
    const refused = consul.server.httpAddress.replace("127.0.0.1", "127.0.0.2");
    const { address } = await redirectTo(refused);
    const open = createTargetPolicy(true);
    const targets = {
      ...open,
      findRefusalReason: (ip: string) => (ip === "127.0.0.2" ? `${ip} is refused` : null),
    };
    await expect(readDatacenters(clientOf({ CONSUL_HTTP_ADDR: address }, targets))).rejects.toMatchObject({
      userMessage: `${address} sent a redirect that Snapkeep doesn't follow: 127.0.0.2 is refused.`,
    });
  });
});

describe("the proxy of the environment", () => {
  it("gets the whole URL and its password for http, and isn't used for loopback", async () => {
    const proxy = await gateway({ auth: "me:it" });
    const HTTP_PROXY = proxy.address.replace("http://", "http://me:it@");
    const far = clientOf({ CONSUL_HTTP_ADDR: "http://consul.invalid:8500", HTTP_PROXY, ...token() });
    expect(await readDatacenters(far)).toEqual(["dc1"]);
    expect(await put(far, "proxy")).toMatchObject({ status: 200 });
    expect(proxy.requests.map(({ url }) => url.split("?")[0])).toEqual([
      "http://consul.invalid:8500/v1/catalog/datacenters",
      "http://consul.invalid:8500/v1/kv/proxy",
    ]);
    const near = clientOf({ CONSUL_HTTP_ADDR: consul.server.httpAddress, HTTP_PROXY });
    expect(await readDatacenters(near)).toEqual(["dc1"]);
    expect(proxy.requests).toHaveLength(2);
  });

  it("is a tunnel for https, with the server name of CONSUL_TLS_SERVER_NAME, whose port doesn't count", async () => {
    const proxy = await gateway({ target: (consul.server.httpsAddress ?? "").replace("https:", "http:") });
    const client = clientOf({
      CONSUL_HTTP_ADDR: "https://consul.invalid:8501",
      CONSUL_CACERT: certificates.ca.certPath,
      CONSUL_TLS_SERVER_NAME: "server.dc1.consul:8501",
      HTTPS_PROXY: proxy.address,
    });
    expect(await readDatacenters(client)).toEqual(["dc1"]);
    expect(proxy.requests.map(({ method, url }) => `${method} ${url}`)).toEqual([
      "CONNECT consul.invalid:8501",
    ]);
  });

  it("is named without its password if it doesn't respond, and is checked by the policy", async () => {
    const proxy = await gateway();
    await proxy.stop();
    gateways.length = 0;
    const variables = {
      CONSUL_HTTP_ADDR: "http://consul.invalid:8500",
      HTTP_PROXY: proxy.address.replace("http://", "http://me:hunter2@"),
    };
    await expect(readDatacenters(clientOf(variables))).rejects.toMatchObject({
      userMessage: `Can't connect to http://consul.invalid:8500 (through the proxy ${proxy.address}): connection refused.`,
    });
    await expect(readDatacenters(clientOf(variables, createTargetPolicy(false)))).rejects.toMatchObject({
      userMessage: expect.stringMatching(
        /^Can't use 127\.0\.0\.1: .*SNAPKEEP_PRIVATE_TARGETS is disabled\.$/,
      ),
    });
  });
});
